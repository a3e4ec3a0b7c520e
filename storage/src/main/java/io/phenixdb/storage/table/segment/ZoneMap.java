package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.BoundOrder;
import io.phenixdb.storage.engine.read.ColumnRange;
import io.phenixdb.storage.engine.read.TimeSpans;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The zone map of a column in a block: its number of NULLs, its minimum and its maximum. No bounds
 * where the layout has no order, a value is NaN, or it is too long.
 *
 * @param min in {@code order}; null without {@code max}
 */
public record ZoneMap(BoundOrder order, int nullCount, @Nullable Object min, @Nullable Object max) {
  static final int MAX_BOUND_BYTES = 256;
  private static final int NONE = 0;
  private static final int LONGS = 1;
  private static final int DOUBLES = 2;
  private static final int BYTES = 3;

  /**
   * Drops inverted bounds. The file format chooses byte strings by their unsigned order, which for
   * wide decimals is valid only if all have the same sign. With mixed signs it gives a positive
   * minimum and a negative maximum.
   */
  public ZoneMap {
    if (min != null && max != null && order.compare(min, max) > 0) {
      min = null;
      max = null;
    }
  }

  private ZoneMap(int nullCount, @Nullable Object min, @Nullable Object max) {
    this(BoundOrder.NATURAL, nullCount, min, max);
  }

  /** The zone map of all rows of a column. */
  public static ZoneMap of(ColumnVector column) {
    int nullCount = nullCount(column);
    if (nullCount == column.size()) {
      return new ZoneMap(nullCount, null, null);
    }
    return switch (column) {
      case LongColumn longs -> of(longs, nullCount);
      case DoubleColumn doubles -> of(doubles, nullCount);
      case BytesColumn bytes -> of(bytes, nullCount);
      case VectorColumn ignored -> new ZoneMap(nullCount, null, null);
      case ArrayColumn ignored -> new ZoneMap(nullCount, null, null);
    };
  }

  /** The zone map of a column, given some rows that have all of its values. */
  static ZoneMap of(ColumnVector column, int[] rows) {
    ZoneMap some = of(column.gather(rows, rows.length));
    return new ZoneMap(some.order, nullCount(column), some.min, some.max);
  }

  private static int nullCount(ColumnVector column) {
    int count = 0;
    for (int row = 0;
        (row = NullBits.next(column.nulls(), row, column.size())) < column.size();
        row++) {
      count++;
    }
    return count;
  }

  private static ZoneMap of(LongColumn column, int nullCount) {
    long min = Long.MAX_VALUE;
    long max = Long.MIN_VALUE;
    long[] values = column.withNullsFilled();
    for (int row = 0; row < column.size(); row++) {
      min = Math.min(min, values[row]);
      max = Math.max(max, values[row]);
    }
    return new ZoneMap(nullCount, min, max);
  }

  private static ZoneMap of(DoubleColumn column, int nullCount) {
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    for (int row = 0; row < column.size(); row++) {
      if (nullCount == 0 || !column.isNull(row)) {
        min = Math.min(min, column.get(row));
        max = Math.max(max, column.get(row));
      }
    }
    // A NaN among the values makes both NaN. A zero of either sign compares equal in SQL: bounds
    // hold the one that excludes nothing.
    return Double.isNaN(min)
        ? new ZoneMap(nullCount, null, null)
        : new ZoneMap(nullCount, min + 0.0, max + 0.0);
  }

  private static ZoneMap of(BytesColumn column, int nullCount) {
    int min = -1;
    int max = -1;
    for (int row = 0; row < column.size(); row++) {
      if (nullCount > 0 && column.isNull(row)) {
        continue;
      } else if (column.length(row) > MAX_BOUND_BYTES) {
        return new ZoneMap(nullCount, null, null);
      }
      min = min < 0 || compare(column, row, min) < 0 ? row : min;
      max = max < 0 || compare(column, row, max) > 0 ? row : max;
    }
    return new ZoneMap(
        BoundOrder.of(column.type()),
        nullCount,
        BoundOrder.bound(column, min),
        BoundOrder.bound(column, max));
  }

  private static int compare(BytesColumn column, int left, int right) {
    return Arrays.compareUnsigned(
        column.bytes(),
        column.start(left),
        column.keyEnd(left),
        column.bytes(),
        column.start(right),
        column.keyEnd(right));
  }

  /** Whether a row of the block may lie in a range; there are no false negatives. */
  public boolean mayMatch(ColumnRange range, int rows) {
    TimeSpans spans = range.spans();
    if (spans != null && nullCount > 0 && spans.overlaps(TimeSpans.NULL, TimeSpans.NULL)) {
      return true;
    }
    if (nullCount == rows) {
      return false;
    }
    if (spans != null && min instanceof Long first && max instanceof Long last) {
      return spans.overlaps(first, last);
    }
    if (spans != null && !spans.overlaps(TimeSpans.NULL + 1, Long.MAX_VALUE)) {
      return false;
    }
    Object smallest = min;
    Object largest = max;
    if (smallest == null || largest == null) {
      return true;
    }
    Object lower = range.lower();
    Object upper = range.upper();
    return (lower == null || order.compare(largest, lower) >= 0)
        && (upper == null || order.compare(smallest, upper) <= 0);
  }

  void write(ByteWriter out) {
    out.putVarLong(nullCount);
    if (min instanceof Long smallest && max instanceof Long largest) {
      out.putByte(LONGS);
      out.putLong(smallest);
      out.putLong(largest);
    } else if (min instanceof Double smallest && max instanceof Double largest) {
      out.putByte(DOUBLES);
      out.putLong(Double.doubleToRawLongBits(smallest));
      out.putLong(Double.doubleToRawLongBits(largest));
    } else if (min instanceof byte[] smallest && max instanceof byte[] largest) {
      out.putByte(BYTES);
      out.putVarLong(smallest.length);
      out.putBytes(smallest, 0, smallest.length);
      out.putVarLong(largest.length);
      out.putBytes(largest, 0, largest.length);
    } else {
      out.putByte(NONE);
    }
  }

  static ZoneMap read(ByteReader in, DataType type) {
    int nullCount = (int) in.getVarLong();
    return switch (in.getByte()) {
      case NONE -> new ZoneMap(nullCount, null, null);
      case LONGS -> new ZoneMap(nullCount, in.getLong(), in.getLong());
      case DOUBLES ->
          new ZoneMap(
              nullCount,
              Double.longBitsToDouble(in.getLong()),
              Double.longBitsToDouble(in.getLong()));
      case BYTES ->
          new ZoneMap(
              BoundOrder.of(type),
              nullCount,
              in.getBytes(in.getCount(1)),
              in.getBytes(in.getCount(1)));
      default -> throw in.corrupt("an unknown kind of bounds");
    };
  }
}
