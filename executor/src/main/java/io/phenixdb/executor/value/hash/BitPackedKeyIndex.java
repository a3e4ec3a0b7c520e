package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/**
 * An index of grouping keys of several LONG columns, packed into one long while they fit. Each
 * column has a bit field, which holds 0 for NULL and otherwise one more than the distance from a
 * base. A value outside its field has all fields laid out again, and keys that need too many bits
 * move to a {@link LongsKeyIndex}. Confined to one thread, also for lookups.
 */
final class BitPackedKeyIndex extends KeyIndex {
  private static final int BITS = 62;

  private final long[] bases;

  /** The bits of each field. The first column has the highest field. */
  private final int[] widths;

  private LongKeyIndex packed = new LongKeyIndex(false);
  private @Nullable LongsKeyIndex unpacked;
  private long[] codes = {};

  BitPackedKeyIndex(int columns) {
    super(1);
    this.bases = new long[columns];
    this.widths = new int[columns];
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    if (unpacked == null && !pack(columns, rows)) {
      layOut(columns, rows);
    }
    if (unpacked == null) {
      packed.assignEach(packedKeys(rows), rows, ids, insert);
      size = packed.size();
    } else {
      unpacked.assignEach(columns, rows, ids, insert);
      size = unpacked.size();
    }
  }

  private ColumnVector[] packedKeys(int rows) {
    return new ColumnVector[] {new LongColumn(DataType.BIGINT, codes, null, rows)};
  }

  /** Writes the keys to {@link #codes}; false when a value is outside its field. */
  private boolean pack(ColumnVector[] columns, int rows) {
    if (codes.length < rows) {
      codes = new long[rows];
    }
    Arrays.fill(codes, 0, rows, 0);
    for (int i = 0; i < columns.length; i++) {
      if (addField((LongColumn) columns[i], bases[i], widths[i], rows) >>> widths[i] != 0) {
        return false;
      }
    }
    return true;
  }

  /** Appends a field to each code. Returns the bits of all distances and fields, joined by OR. */
  private long addField(LongColumn column, long base, int width, int rows) {
    long[] values = column.values();
    long[] nulls = column.nulls();
    long[] out = codes;
    long all = 0;
    if (nulls == null) {
      for (int row = 0; row < rows; row++) {
        long distance = values[row] - base;
        all |= distance | distance + 1;
        out[row] = out[row] << width | distance + 1;
      }
      return all;
    }
    for (int row = 0; row < rows; row++) {
      long present = (nulls[row >> 6] >>> row & 1) - 1;
      long distance = values[row] - base;
      all |= (distance | distance + 1) & present;
      out[row] = out[row] << width | distance + 1 & present;
    }
    return all;
  }

  /** Makes room for the known keys and some more, and leaves the latter packed if they fit. */
  private void layOut(ColumnVector[] more, int rows) {
    LongColumn[] known = unpack();
    int[] ids = new int[size];
    if (!chooseFields(known, more)) {
      unpacked = new LongsKeyIndex(Collections.nCopies(widths.length, true));
      unpacked.assignEach(known, size, ids, true);
      packed = new LongKeyIndex(false);
      return;
    }
    boolean fit = pack(known, size);
    packed = new LongKeyIndex(false);
    packed.assignEach(packedKeys(size), size, ids, true);
    codes = new long[rows];
    fit &= pack(more, rows);
    assert fit;
  }

  private LongColumn[] unpack() {
    LongColumn[] columns = new LongColumn[widths.length];
    for (int i = widths.length - 1, shift = 0; i >= 0; shift += widths[i--]) {
      long[] values = new long[size];
      long[] nulls = new long[NullBits.words(size)];
      for (int id = 0; id < size; id++) {
        long field = packed.key(id) >>> shift & (1L << widths[i]) - 1;
        if (field == 0) {
          NullBits.set(nulls, id);
        } else {
          values[id] = bases[i] + field - 1;
        }
      }
      columns[i] = new LongColumn(DataType.BIGINT, values, nulls, size);
    }
    return columns;
  }

  /**
   * Gives each field the bits that it needs and a share of the others; false if they are too few.
   */
  private boolean chooseFields(LongColumn[] known, ColumnVector[] more) {
    long[] spans = new long[widths.length];
    int needed = 0;
    for (int i = 0; i < widths.length; i++) {
      long[] ends = {Long.MAX_VALUE, Long.MIN_VALUE};
      widen(ends, known[i]);
      widen(ends, (LongColumn) more[i]);
      bases[i] = ends[0];
      spans[i] = ends[0] > ends[1] ? 0 : ends[1] - ends[0];
      widths[i] = spans[i] < 0 ? Long.SIZE : Long.SIZE - Long.numberOfLeadingZeros(spans[i] + 1);
      needed += widths[i];
    }
    int spare = (BITS - needed) / widths.length;
    // Without room to grow, most batches would lay the fields out again.
    if (spare < 1) {
      return false;
    }
    for (int i = 0; i < widths.length; i++) {
      widths[i] += spare;
      bases[i] -= ((1L << widths[i]) - 2 - spans[i]) / 2;
    }
    return true;
  }

  private static void widen(long[] ends, LongColumn column) {
    for (int row = 0; row < column.size(); row++) {
      if (!column.isNull(row)) {
        ends[0] = Math.min(ends[0], column.get(row));
        ends[1] = Math.max(ends[1], column.get(row));
      }
    }
  }

  @Override
  public long sizeBytes() {
    return (unpacked == null ? packed : unpacked).sizeBytes() + 8L * codes.length;
  }
}
