package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * An index from the values of some columns to the ids of row versions. Whether a version counts is
 * decided by the reader's predicate. One writer, any number of readers.
 *
 * <p>Every index is {@link #ordered}. A <em>hashed</em> one also has the rows that are not in files
 * in a hash table, which answers a lookup of a whole key without sorting anything.
 */
public final class KeyIndex {
  private final List<DataType> types;
  private final OrderedIndex ordered;
  private final @Nullable HashIndex hash;

  /** An empty index over columns of the given types. */
  public KeyIndex(List<DataType> types, boolean hashed, IndexedRows rows) {
    this.types = types;
    OrderedIndex sorted = new OrderedIndex(rows);
    this.ordered = sorted;
    this.hash =
        hashed
            ? new HashIndex(types, rowId -> rowId < sorted.files().below() || rows.isDead(rowId))
            : null;
  }

  /** The keys in order. */
  public OrderedIndex ordered() {
    return ordered;
  }

  /** Whether it has a hash table, to which the writer must {@link #add} each row. */
  public boolean isHashed() {
    return hash != null;
  }

  /**
   * An accepted row whose leading columns equal one row of {@code key}, or 0. NULL equals nothing.
   * Unless the hash table answers, the caller must hold a snapshot.
   */
  public long find(ColumnVector[] key, int row, KeyEncoder encoder, LongPredicate accepts) {
    if (hash == null || key.length < types.size()) {
      return encoder.encode(types, key, row)
          ? KeyRuns.find(ordered.runs(), encoder, key.length == types.size(), accepts)
          : 0;
    }
    long found = hash.find(key, row, encoder, accepts);
    // Read second: a row leaves the hash table only after it is in the files.
    KeyRuns files = ordered.files();
    return found != 0 || files.all().isEmpty() || !encoder.encode(types, key, row)
        ? found
        : files.find(encoder, accepts);
  }

  /** The same for a key of one column of layout LONG. */
  public long find(long key, KeyEncoder encoder, LongPredicate accepts) {
    if (hash == null || types.size() > 1) {
      return KeyRuns.find(
          ordered.runs(), encoder.clear().appendLong(key), types.size() == 1, accepts);
    }
    long found = hash.find(key, accepts);
    if (found != 0) {
      return found;
    }
    KeyRuns files = ordered.files();
    return files.all().isEmpty() ? 0 : files.find(encoder.clear().appendLong(key), accepts);
  }

  /** Whether some keys are known to be greater than all in the index, as new serial keys are. */
  public boolean isAboveAllKeys(ColumnVector[] key, int rows) {
    // The files are read second, as in find.
    return hash != null && hash.isAboveAllKeys(key, rows) && ordered.files().all().isEmpty();
  }

  /** Calls the consumer once with each row that {@link #find} would consider. */
  public void forEach(ColumnVector[] key, int row, KeyEncoder encoder, LongConsumer consumer) {
    LongPredicate visit = visitAll(consumer);
    if (hash == null || key.length < types.size()) {
      long unused = find(key, row, encoder, visit);
      return;
    }
    // A row may be in both parts for a while, so the hash table's are held back.
    LongStream.Builder hashed = LongStream.builder();
    long unused = hash.find(key, row, encoder, visitAll(hashed));
    KeyRuns files = ordered.files();
    hashed.build().filter(rowId -> rowId >= files.below()).forEach(consumer);
    if (!files.all().isEmpty() && encoder.encode(types, key, row)) {
      unused = files.find(encoder, visit);
    }
  }

  /** Like {@link #forEach} for each row of {@code keys}, in any order. */
  public void forEachOfAll(
      ColumnVector[] keys, int rows, KeyEncoder encoder, LongConsumer consumer) {
    if (hash != null && keys.length == types.size()) {
      for (int row = 0; row < rows; row++) {
        forEach(keys, row, encoder, consumer);
      }
      return;
    }
    BatchLookup lookup = new BatchLookup(ordered.runs(), consumer);
    for (int row = 0; row < rows; row++) {
      if (encoder.encode(types, keys, row)) {
        lookup.add(encoder);
      }
    }
    lookup.flush();
  }

  /** Like {@link #forEach}, but only among the rows that are sorted already. Needs no snapshot. */
  public void forEachSorted(
      ColumnVector[] key, int row, KeyEncoder encoder, LongConsumer consumer) {
    if (encoder.encode(types, key, row)) {
      long unused =
          KeyRuns.find(
              ordered.sortedRuns(), encoder, key.length == types.size(), visitAll(consumer));
    }
  }

  private static LongPredicate visitAll(LongConsumer consumer) {
    return rowId -> {
      consumer.accept(rowId);
      return false;
    };
  }

  /** Prepares the hash table, if there is one, for this many more rows. Writer only. */
  void reserve(long rows) {
    if (hash != null) {
      hash.reserve(rows);
    }
  }

  /** Adds a row to the hash table, if there is one. Writer only. */
  public void add(ColumnVector[] key, int row, KeyEncoder encoder, long rowId) {
    if (hash != null) {
      hash.add(key, row, encoder, rowId);
    }
  }

  /**
   * The same for the rows from position {@code first} on. Writer only.
   *
   * @param loadRows the number of rows in the load that these are part of
   */
  public void addAll(
      ColumnVector[] key, int first, KeyEncoder encoder, long[] rowIds, long loadRows) {
    if (hash != null) {
      hash.addAll(key, first, encoder, rowIds, loadRows);
    }
  }

  /**
   * Removes dead rows, and those that are in files, from one shard of the hash table. Writer only.
   *
   * @return whether that completed a round over all shards
   */
  public boolean sweep() {
    return hash == null || hash.sweep(ordered.files().below());
  }

  /** Makes the next {@link #sweep} begin a round. Writer only. */
  public void restartSweep() {
    if (hash != null) {
      hash.restartSweep();
    }
  }

  /** Begins to compare the index with its rows. */
  public KeyDigest digest() {
    return new KeyDigest(ordered, hash);
  }

  /** Bytes of the heap. */
  public long memoryBytes() {
    return ordered.memoryBytes() + (hash == null ? 0 : hash.memoryBytes());
  }
}
