package io.phenixdb.executor.value;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Concatenates batches so that dictionary-encoded columns stay encoded. Stateless. */
public final class Dictionaries {
  /** Merging hashes each entry, which pays only if there are this many times more rows. */
  private static final int MIN_ROWS_PER_ENTRY = 8;

  private Dictionaries() {}

  /**
   * As {@link Columns#concat(List, List)}, with one dictionary for a column that has small ones.
   */
  public static Batch concat(List<Batch> batches, List<DataType> types) {
    long rows = batches.stream().mapToLong(Batch::size).sum();
    if (batches.size() < 2 || rows > Integer.MAX_VALUE) {
      return Columns.concat(batches, types);
    }
    ColumnVector[] columns = new ColumnVector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      int column = i;
      ColumnVector[] parts =
          batches.stream().map(batch -> batch.column(column)).toArray(ColumnVector[]::new);
      columns[i] =
          shared(parts) == null && haveSmallDictionaries(parts, rows)
              ? merged(types.get(i), parts, (int) rows)
              : Columns.concat(types.get(i), parts, (int) rows);
    }
    return Batch.of((int) rows, columns);
  }

  /** The pinned dictionary of all parts, apart from those that have only NULLs; or null. */
  @SuppressWarnings("ReferenceEquality")
  static @Nullable BytesColumn shared(ColumnVector[] parts) {
    BytesColumn shared = null;
    for (ColumnVector part : parts) {
      if (part instanceof BytesColumn texts
          && texts.isPinned()
          && (shared == null || texts.dictionary() == shared)) {
        shared = texts.dictionary();
      } else if (!IntStream.range(0, part.size()).allMatch(part::isNull)) {
        return null;
      }
    }
    return shared;
  }

  private static boolean haveSmallDictionaries(ColumnVector[] parts, long rows) {
    long entries = 0;
    for (ColumnVector part : parts) {
      if (!(part instanceof BytesColumn bytes
          && bytes.dictionary() instanceof BytesColumn dictionary)) {
        return false;
      }
      entries += dictionary.size();
    }
    return entries * MIN_ROWS_PER_ENTRY <= rows;
  }

  private static BytesColumn merged(DataType type, ColumnVector[] parts, int size) {
    Map<ByteBuffer, Integer> numbers = new LinkedHashMap<>();
    int[] codes = new int[size];
    int at = 0;
    for (ColumnVector part : parts) {
      BytesColumn dictionary = Objects.requireNonNull(((BytesColumn) part).dictionary());
      int[] renumbered = new int[dictionary.size()];
      for (int entry = 0; entry < renumbered.length; entry++) {
        renumbered[entry] =
            numbers.computeIfAbsent(
                ByteBuffer.wrap(dictionary.get(entry)), value -> numbers.size());
      }
      int[] own = ((BytesColumn) part).codes();
      for (int row = 0; row < part.size(); row++) {
        codes[at++] = part.isNull(row) ? 0 : renumbered[own[row]];
      }
    }
    return BytesColumn.coded(
        type, column(type, numbers.keySet()), codes, Columns.concatNulls(parts, size), size);
  }

  private static BytesColumn column(DataType type, Set<ByteBuffer> values) {
    ByteBuffer bytes = ByteBuffer.allocate(values.stream().mapToInt(ByteBuffer::capacity).sum());
    int[] offsets = new int[values.size() + 1];
    int row = 0;
    for (ByteBuffer value : values) {
      offsets[++row] = bytes.put(value.array()).position();
    }
    return new BytesColumn(type, bytes.array(), offsets, null, values.size());
  }
}
