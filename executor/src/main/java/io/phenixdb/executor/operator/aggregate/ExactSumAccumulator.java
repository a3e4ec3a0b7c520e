package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.kernel.LongKernels;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;

/**
 * SUM and AVG of exact numbers and intervals, in 128-bit sums; NULL for a group without a value.
 * 22003 when the result does not fit its type, or a sum 128 bits.
 *
 * <p>Most sums need less precision. Values of few bits go into a small sum of 64 bits, which is
 * taken over into the large one before it could overflow; large sums exist only once one is needed.
 */
final class ExactSumAccumulator implements AverageMerger.Averaging {
  private static final int SMALL_BITS = 62;
  private static final long MAX_SMALL_SUM = 1L << SMALL_BITS;

  private final int argument;
  private final DataType argumentType;
  private final DataType type;
  private final boolean average;
  private final boolean partial;

  /** For each group its small sum and its number of values, side by side for one access. */
  private long[] cells = new long[16];

  /** Bounds the magnitude of each small sum, and of the sum of those of distinct rows. */
  private long smallBound;

  /** The halves of the large sums of the first groups. */
  private long[] high = {};

  private long[] low = {};
  private int groupCount;

  ExactSumAccumulator(
      int argument, DataType argumentType, DataType type, AggregateFunction function) {
    this.argument = argument;
    this.argumentType = argumentType;
    this.type = type;
    this.average = function == AggregateFunction.AVG;
    this.partial = function == AggregateFunction.PARTIAL_SUM;
  }

  @Override
  public void ensure(int groups) {
    cells = Growth.to(cells, Math.multiplyExact(groups, 2));
    groupCount = groups;
  }

  @Override
  public void add(Batch input, int[] groups) {
    if (groupCount == 1 && input.source(argument) instanceof LongColumn longs) {
      long[] mask = input.selectedRows();
      if (mask != null) {
        addUnder(mask, longs);
        return;
      }
    }
    switch (input.column(argument)) {
      case LongColumn longs -> addLongs(longs, groups, input.size());
      case ColumnVector wide -> addWide((BytesColumn) wide, groups, input.size());
    }
  }

  @Override
  public void add(Batch input, int[] groups, RowsByGroup byGroup) {
    if (!(byGroup.column(input, argument) instanceof LongColumn column)
        || column.mayHaveNulls()
        || !makeRoom(column)) {
      add(input, groups);
      return;
    }
    long[] sums = byGroup.sums(column.values());
    for (int group = 0; group < sums.length; group++) {
      cells[2 * group] += sums[group];
      cells[2 * group + 1] += byGroup.sizes()[group];
    }
  }

  /** Adds values to the only group in place, without copying the selected ones. */
  private void addUnder(long[] rows, LongColumn column) {
    long[] mask = rows;
    if (column.mayHaveNulls()) {
      mask = rows.clone();
      NullBits.clear(mask, column.nulls());
    }
    long[] halves = new long[2];
    LongKernels.best().sum(column.values(), column.size(), mask, halves);
    addLarge(0, halves[1] >> 32, halves[1] << 32);
    addLarge(0, 0, halves[0]);
    for (long word : mask) {
      cells[1] += Long.bitCount(word);
    }
  }

  private void addLongs(LongColumn column, int[] groups, int size) {
    long[] values = column.values();
    boolean small = makeRoom(column);
    long[] sums = cells;
    if (small && !column.mayHaveNulls()) {
      for (int i = 0; i < size; i++) {
        int cell = 2 * groups[i];
        sums[cell] += values[i];
        sums[cell + 1]++;
      }
      return;
    }
    for (int i = 0; i < size; i++) {
      if (!column.isNull(i)) {
        if (small) {
          sums[2 * groups[i]] += values[i];
        } else {
          addLarge(groups[i], values[i] >> 63, values[i]);
        }
        sums[2 * groups[i] + 1]++;
      }
    }
  }

  private void addWide(BytesColumn column, int[] groups, int size) {
    byte[] bytes = column.bytes();
    int[] starts = column.offsets();
    for (int i = 0; i < size; i++) {
      if (!column.isNull(i)) {
        addLarge(groups[i], Decimals.high(bytes, starts[i]), Decimals.low(bytes, starts[i]));
        cells[2 * groups[i] + 1]++;
      }
    }
  }

  /**
   * Makes sure that the small sums can take some values; false when these have so many bits that
   * taking the sums over would cost more than they save.
   */
  private boolean makeRoom(LongColumn column) {
    int size = column.size();
    int bits = column.magnitudeBits();
    if (bits > SMALL_BITS || Math.max(size, 4L * groupCount) > MAX_SMALL_SUM >> bits) {
      return false;
    }
    makeRoom((long) size << bits);
    return true;
  }

  private void makeRoom(long more) {
    if (smallBound > MAX_SMALL_SUM - more) {
      for (int cell = 0; cell < cells.length; cell += 2) {
        if (cells[cell] != 0) {
          addLarge(cell / 2, cells[cell] >> 63, cells[cell]);
          cells[cell] = 0;
        }
      }
      smallBound = 0;
    }
    smallBound += more;
  }

  private void addLarge(int group, long moreHigh, long moreLow) {
    if (group >= high.length) {
      high = Growth.to(high, group + 1);
      low = Growth.to(low, group + 1);
    }
    long oldLow = low[group];
    long newLow = oldLow + moreLow;
    long carry = Long.compareUnsigned(newLow, oldLow) < 0 ? 1 : 0;
    long oldHigh = high[group];
    long newHigh = oldHigh + moreHigh + carry;
    // Overflow shows as operands of one sign and a result of the other.
    if (((oldHigh ^ newHigh) & (moreHigh ^ newHigh)) < 0) {
      throw Errors.resultOutOfRange("SUM", type);
    }
    low[group] = newLow;
    high[group] = newHigh;
  }

  private boolean isLarge(int group) {
    return group < high.length && (high[group] | low[group]) != 0;
  }

  private BigInteger sum(int group) {
    BigInteger small = BigInteger.valueOf(cells[2 * group]);
    if (!isLarge(group)) {
      return small;
    }
    byte[] bytes = ByteBuffer.allocate(16).putLong(high[group]).putLong(low[group]).array();
    return new BigInteger(bytes).add(small);
  }

  @Override
  public void addCount(int group, long more) {
    cells[2 * group + 1] += more;
  }

  @Override
  public void merge(Accumulator other, int[] sources, int[] groups, int count) {
    ExactSumAccumulator from = (ExactSumAccumulator) other;
    makeRoom(from.smallBound);
    for (int i = 0; i < count; i++) {
      cells[2 * groups[i]] += from.cells[2 * sources[i]];
      cells[2 * groups[i] + 1] += from.cells[2 * sources[i] + 1];
    }
    for (int i = 0; i < count && from.high.length > 0; i++) {
      if (from.isLarge(sources[i])) {
        addLarge(groups[i], from.high[sources[i]], from.low[sources[i]]);
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(type, groups);
    int scale = Decimals.scale(argumentType);
    boolean whole = type.kind() != TypeKind.DECIMAL && scale == 0;
    boolean wide = type.layout() == Layout.BYTES && type.scale() == scale;
    byte[] bytes = new byte[Decimals.WIDE_BYTES];
    for (int group = 0; group < groups; group++) {
      long count = cells[2 * group + 1];
      if (count == 0) {
        out.appendNull();
      } else if (!average && wide && !isLarge(group)) {
        Decimals.writeWide(cells[2 * group], bytes); // 19 digits hold any long
        out.appendBytes(bytes, 0, bytes.length);
      } else if (partial) {
        addLarge(group, cells[2 * group] >> 63, cells[2 * group]);
        cells[2 * group] = 0;
        Decimals.writeWide(high[group], low[group], bytes);
        out.appendBytes(bytes, 0, bytes.length);
      } else if (!average && whole && type.kind() == TypeKind.BIGINT && !isLarge(group)) {
        out.appendLong(cells[2 * group]);
      } else if (!average && whole) {
        appendWhole(out, sum(group));
      } else {
        append(out, new BigDecimal(sum(group), scale), count);
      }
    }
    return out.build();
  }

  private void append(ColumnBuilder out, BigDecimal sum, long count) {
    BigDecimal divisor = BigDecimal.valueOf(average ? count : 1);
    switch (type.kind()) {
      case DECIMAL -> Decimals.append(out, sum.divide(divisor, type.scale(), RoundingMode.HALF_UP));
      case DOUBLE -> out.appendDouble(sum.doubleValue() / divisor.doubleValue());
      case REAL -> out.appendDouble((float) (sum.doubleValue() / divisor.doubleValue()));
      default -> appendWhole(out, sum.divide(divisor, 0, RoundingMode.DOWN).unscaledValue());
    }
  }

  private void appendWhole(ColumnBuilder out, BigInteger sum) {
    if (type.kind() == TypeKind.DOUBLE || type.kind() == TypeKind.REAL) {
      out.appendDouble(sum.doubleValue());
      return;
    }
    if (sum.bitLength() > 63) {
      throw Errors.resultOutOfRange("SUM", type);
    }
    long value = sum.longValue();
    if (value < Integers.min(type) || value > Integers.max(type)) {
      throw Errors.resultOutOfRange("SUM", type);
    }
    out.appendLong(value);
  }

  @Override
  public long sizeBytes() {
    return (cells.length + 2L * high.length) * Long.BYTES;
  }
}
