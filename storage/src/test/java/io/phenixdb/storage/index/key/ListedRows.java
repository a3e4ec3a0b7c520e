package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Rows with one key column, for tests of indexes. Row ids count from 1. */
final class ListedRows implements IndexedRows {
  final DataType type;
  final Set<Long> dead = ConcurrentHashMap.newKeySet();
  final KeyIndex index;
  private final List<@Nullable Long> values = new ArrayList<>();
  private final @Nullable ScratchFiles files;

  ListedRows(boolean text, boolean hashed, @Nullable ScratchFiles files) {
    this.type = text ? DataType.VARCHAR : DataType.BIGINT;
    this.files = files;
    this.index = new KeyIndex(List.of(type), hashed, this);
  }

  /** The key of a number. Texts have a long common prefix, and sort as their numbers do. */
  ColumnVector[] key(@Nullable Long value) {
    return keys(Collections.singletonList(value));
  }

  ColumnVector[] keys(List<@Nullable Long> numbers) {
    ColumnBuilder builder = new ColumnBuilder(type);
    for (Long value : numbers) {
      if (value == null) {
        builder.appendNull();
      } else if (type.isCharacter()) {
        builder.appendString("a common prefix " + (value + 5_000_000_000L));
      } else {
        builder.appendLong(value);
      }
    }
    return new ColumnVector[] {builder.build()};
  }

  KeyEncoder encoded(@Nullable Long value) {
    return new KeyEncoder().append(type, key(value)[0], 0);
  }

  /** Adds rows with integer keys at once, as a commit does. */
  void addAll(long[] keys) {
    long[] rowIds = LongStream.range(below(), below() + keys.length).toArray();
    ColumnVector[] key = {new LongColumn(type, keys, null, keys.length)};
    index.addAll(key, 0, new KeyEncoder(), rowIds, keys.length);
    Arrays.stream(keys).forEach(values::add);
  }

  long add(@Nullable Long value) {
    index.add(key(value), 0, new KeyEncoder(), values.size() + 1L);
    values.add(value);
    return values.size();
  }

  @Nullable Long value(long rowId) {
    return values.get((int) rowId - 1);
  }

  /** The rows that the index has for a key, dead ones included, by ascending id. */
  List<Long> found(long value) {
    List<Long> found = new ArrayList<>();
    index.forEach(key(value), 0, new KeyEncoder(), found::add);
    Collections.sort(found);
    return found;
  }

  long entries() {
    return index.ordered().count(List.of(KeyRange.ALL));
  }

  @Override
  public long below() {
    return values.size() + 1L;
  }

  @Override
  public void addKeys(long from, long below, KeyRunBuilder builder) throws IOException {
    for (long rowId = Math.max(1, from); rowId < below; rowId++) {
      builder.add(encoded(value(rowId)), rowId);
    }
  }

  @Override
  public boolean isDead(long rowId) {
    return dead.contains(rowId);
  }

  @Override
  public @Nullable ScratchFiles files() {
    return files;
  }

  @Override
  public boolean fitInMemory(long rows) {
    return true;
  }

  @Override
  public long sortBytes() {
    return 1; // 4,096 entries a run
  }

  @Override
  public void resized() {}
}
