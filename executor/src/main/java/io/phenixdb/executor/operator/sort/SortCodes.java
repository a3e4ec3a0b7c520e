package io.phenixdb.executor.operator.sort;

import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the byte strings of a sort key by longs in the same order, so that rows are sorted
 * without comparing them. Stateless.
 */
final class SortCodes {
  private static final int SAMPLE_ROWS = 4096;

  /** Values are ranked when at most this share of a sample is distinct. */
  private static final double MAX_DISTINCT_SHARE = 0.9;

  private SortCodes() {}

  /**
   * Longs that are ordered and equal as the values are, or the column itself where they cost too
   * much.
   *
   * @param type by whose rules the values are compared
   */
  static ColumnVector of(BytesColumn column, DataType type) {
    BytesColumn dictionary = column.dictionary();
    if (dictionary != null && type.isText() && dictionary.size() <= column.size()) {
      long[] ranks = ranks(dictionary.withType(column.type()).withNulls(null), type).values();
      int[] entries = column.codes();
      long[] ofRows = new long[column.size()];
      Arrays.setAll(ofRows, row -> ranks[entries[row]]);
      return new LongColumn(DataType.BIGINT, ofRows, column.nulls(), ofRows.length);
    }
    LongColumn codes = type.kind() == TypeKind.DECIMAL ? narrowed(column) : null;
    return codes != null ? codes : repeats(column) ? ranks(column, type) : column;
  }

  /** The unscaled values of wide decimals; null if one does not fit a long. */
  private static @Nullable LongColumn narrowed(BytesColumn column) {
    long[] values = new long[column.size()];
    byte[] bytes = column.bytes();
    int[] offsets = column.offsets();
    for (int row = 0; row < values.length; row++) {
      if (!column.isNull(row)) {
        values[row] = Decimals.low(bytes, offsets[row]);
        if (Decimals.high(bytes, offsets[row]) != values[row] >> 63) {
          return null;
        }
      }
    }
    return new LongColumn(DataType.BIGINT, values, column.nulls(), values.length);
  }

  private static boolean repeats(BytesColumn column) {
    int[] sample = new int[Math.min(column.size(), SAMPLE_ROWS)];
    Arrays.setAll(sample, i -> (int) ((long) i * column.size() / sample.length));
    return number(column.gather(sample, sample.length), new int[sample.length])
        <= MAX_DISTINCT_SHARE * sample.length;
  }

  /** Numbers the distinct byte strings in the order of their first rows; returns their count. */
  private static int number(BytesColumn column, int[] ids) {
    KeyIndex index = KeyIndex.grouping(List.of(DataType.VARCHAR));
    index.assign(new ColumnVector[] {column.withType(DataType.VARCHAR)}, ids.length, ids, true);
    return index.size();
  }

  private static LongColumn ranks(BytesColumn column, DataType type) {
    int[] ids = new int[column.size()];
    int[] firstRows = new int[number(column, ids)];
    for (int row = 0, count = 0; count < firstRows.length; row++) {
      if (ids[row] == count) {
        firstRows[count++] = row;
      }
    }
    Batch values = Batch.of(firstRows.length, column.gather(firstRows, firstRows.length));
    RowComparator order = new RowComparator(List.of(new SortKey(0, false, false)), List.of(type));
    ColumnVector[] keys = order.keys(values);
    int[] sorted = RowSorter.sort(values, order);
    int[] ranks = new int[sorted.length];
    for (int i = 1; i < sorted.length; i++) {
      // Different bytes may be equal values, as in CHAR.
      boolean equal = order.compare(keys, sorted[i - 1], keys, sorted[i], 0) == 0;
      ranks[sorted[i]] = ranks[sorted[i - 1]] + (equal ? 0 : 1);
    }
    long[] codes = new long[ids.length];
    Arrays.setAll(codes, row -> ranks[ids[row]]);
    return new LongColumn(DataType.BIGINT, codes, column.nulls(), codes.length);
  }
}
