package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An index of keys of several LONG columns whose known ranges are small enough to pack a key into
 * one mixed-radix number.
 */
final class PackedKeyIndex extends KeyIndex {
  private final long[] leasts;
  private final long[] ranges;
  private final KeyIndex packed;

  private PackedKeyIndex(long[] leasts, long[] ranges, LongColumn keys) {
    super(1);
    this.leasts = leasts;
    this.ranges = ranges;
    this.packed = forKeys(List.of(DataType.BIGINT), List.of(false), new ColumnVector[] {keys});
  }

  /**
   * An empty index that is to take the keys of some rows, or null when they do not fit a number.
   *
   * @param keys several columns, none of them empty
   */
  static @Nullable PackedKeyIndex of(List<Boolean> nullSafe, ColumnVector[] keys) {
    long[] leasts = new long[keys.length];
    long[] ranges = new long[keys.length];
    long all = 1;
    for (int i = 0; i < keys.length; i++) {
      if (!(keys[i] instanceof LongColumn column) || (nullSafe.get(i) && column.mayHaveNulls())) {
        return null;
      }
      KeyRange range = KeyRange.of(column);
      if (range == null || Math.multiplyHigh(all, range.places()) != 0) {
        return null;
      }
      all *= range.places();
      if (all < 0) {
        return null;
      }
      leasts[i] = range.least();
      ranges[i] = range.places();
    }
    return new PackedKeyIndex(leasts, ranges, pack(keys, keys[0].size(), leasts, ranges));
  }

  private static LongColumn pack(ColumnVector[] keys, int rows, long[] leasts, long[] ranges) {
    long[] out = new long[rows];
    long[] nulls = null;
    for (int i = 0; i < keys.length; i++) {
      LongColumn column = (LongColumn) keys[i];
      nulls = NullBits.or(nulls, column.nulls(), rows);
      long[] values = column.values();
      long least = leasts[i];
      long range = ranges[i];
      for (int row = 0; row < rows; row++) {
        long place = values[row] - least; // wraps around to a large number when it is far away
        // -1 is no key and stays so. Without a branch the compiler takes many rows at once.
        long outside = (out[row] | place | range - 1 - place) >> 63;
        out[row] = out[row] * range + place | outside;
      }
    }
    return new LongColumn(DataType.BIGINT, out, nulls, rows);
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    ColumnVector[] numbers = {pack(columns, rows, leasts, ranges)};
    packed.assignEach(numbers, rows, ids, insert);
    if (insert) {
      size = packed.size();
    }
  }

  @Override
  public int find(ColumnVector[] keys, int rows, int[] found, int[] ids) {
    return packed.find(new ColumnVector[] {pack(keys, rows, leasts, ranges)}, rows, found, ids);
  }

  @Override
  public long sizeBytes() {
    return packed.sizeBytes();
  }
}
