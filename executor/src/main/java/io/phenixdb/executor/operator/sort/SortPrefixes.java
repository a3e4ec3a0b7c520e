package io.phenixdb.executor.operator.sort;

import io.phenixdb.executor.value.codec.ValueOrder;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.TypeKind;

/**
 * One long a row whose unsigned order is the rows' order by the first keys: all of the keys where
 * their values together need at most 64 bits, less the smallest value of each.
 *
 * @param values not negative where {@code bits < 64}
 * @param bits that differ between rows, from the lowest on
 * @param exactKeys how many keys the values decide entirely; later ones are compared row by row
 */
record SortPrefixes(long[] values, int bits, int exactKeys) {
  /** Fewer rows are compared more quickly than their {@link SortCodes} are made. */
  private static final int CODED_ROWS = 512;

  /** The prefixes of rows with the given key columns; O(rows * keys). */
  static SortPrefixes of(RowComparator comparator, ColumnVector[] keys, int rows) {
    long[] values = new long[rows];
    int bits = 0;
    for (int key = 0; key < keys.length; key++) {
      if (keys[key] instanceof VectorColumn || keys[key] instanceof ArrayColumn) {
        return new SortPrefixes(values, bits, key);
      }
      ColumnVector column =
          rows >= CODED_ROWS && keys[key] instanceof BytesColumn bytes
              ? SortCodes.of(bytes, comparator.type(key))
              : keys[key];
      boolean exact = !(column instanceof BytesColumn);
      boolean descending = comparator.descending(key);
      boolean nullsFirst = comparator.nullsFirst(key);
      Range range = Range.of(column, rows, descending);
      if (bits + range.bits() > Long.SIZE) {
        if (key > 0) {
          return new SortPrefixes(values, bits, key);
        }
        return wide(column, values, descending, nullsFirst, exact && !column.mayHaveNulls());
      }
      range.append(column, values, descending, nullsFirst);
      bits += range.bits();
      if (!exact) {
        return new SortPrefixes(values, bits, key);
      }
    }
    return new SortPrefixes(values, bits, keys.length);
  }

  /** A first key of which NULL has no value of its own: it shares that of the first or last. */
  private static SortPrefixes wide(
      ColumnVector column, long[] values, boolean descending, boolean nullsFirst, boolean exact) {
    for (int row = 0; row < values.length; row++) {
      values[row] =
          column.isNull(row)
              ? (nullsFirst ? 0 : -1)
              : prefix(column, row, descending) ^ Long.MIN_VALUE;
    }
    return new SortPrefixes(values, Long.SIZE, exact ? 1 : 0);
  }

  /**
   * What a key takes of a prefix.
   *
   * @param least the smallest value
   * @param span the largest one less the smallest, unsigned
   */
  private record Range(long least, long span, boolean nullable) {
    static Range of(ColumnVector column, int rows, boolean descending) {
      long least = Long.MAX_VALUE;
      long most = Long.MIN_VALUE;
      boolean nullable = column.mayHaveNulls();
      for (int row = 0; row < rows; row++) {
        if (!nullable || !column.isNull(row)) {
          long value = prefix(column, row, descending);
          least = Math.min(least, value);
          most = Math.max(most, value);
        }
      }
      return least > most ? new Range(0, 0, nullable) : new Range(least, most - least, nullable);
    }

    /** Bits for the values and one more for NULL; 65 when there is no room for that. */
    int bits() {
      long largest = nullable ? span + 1 : span;
      return largest == 0 && nullable
          ? Long.SIZE + 1
          : Long.SIZE - Long.numberOfLeadingZeros(largest);
    }

    void append(ColumnVector column, long[] values, boolean descending, boolean nullsFirst) {
      int bits = bits();
      long shift = nullable && nullsFirst ? 1 - least : -least;
      long ofNull = nullsFirst ? 0 : span + 1;
      for (int row = 0; row < values.length; row++) {
        long value =
            nullable && column.isNull(row) ? ofNull : prefix(column, row, descending) + shift;
        values[row] = bits == Long.SIZE ? value : values[row] << bits | value;
      }
    }
  }

  /** A long whose signed order is the order of a value that is not NULL, or of how it begins. */
  private static long prefix(ColumnVector column, int row, boolean descending) {
    long prefix =
        switch (column) {
          case LongColumn longs -> longs.get(row);
          case DoubleColumn doubles -> ValueOrder.sortKey(doubles.get(row));
          case BytesColumn bytes -> firstBytes(bytes, row);
          case VectorColumn c -> throw new IllegalStateException("no prefix of " + c.type());
          case ArrayColumn c -> throw new IllegalStateException("no prefix of " + c.type());
        };
    return descending ? ~prefix : prefix;
  }

  private static long firstBytes(BytesColumn column, int row) {
    TypeKind kind = column.type().kind();
    if (kind == TypeKind.JSON) {
      return 0; // It is not ordered by its bytes, so the comparator decides.
    }
    int start = column.start(row);
    int end = column.keyEnd(row);
    if (kind == TypeKind.CHAR) {
      end = ValueOrder.trimmedEnd(column.bytes(), start, end);
    }
    int length = Math.min(8, end - start);
    long prefix = 0;
    for (int i = 0; i < length; i++) {
      prefix |= (column.bytes()[start + i] & 0xffL) << (56 - 8 * i);
    }
    return kind == TypeKind.DECIMAL ? prefix : prefix ^ Long.MIN_VALUE;
  }
}
