package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.kernel.LongKernels;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A column whose values are longs: booleans, integers, short decimals, dates, times and intervals.
 */
public final class LongColumn extends ColumnVector {
  /** Null where the values ascend one by one from {@link #first}. */
  private final long @Nullable [] values;

  private final long first;

  /** The ascending values as an array, created on demand. */
  private volatile long @Nullable [] written;

  /** {@link #magnitudeBits} + 1; 0 until it is known. Threads that race find the same. */
  private int knownBits;

  /**
   * Wraps arrays without copying them.
   *
   * @param values at least {@code size} values
   * @param nulls null bitmap of at least {@code ceil(size / 64)} words, or null
   */
  public LongColumn(DataType type, long[] values, long @Nullable [] nulls, int size) {
    super(type, nulls, size);
    assert values.length >= size : values.length + " < " + size;
    this.values = values;
    this.first = 0;
  }

  private LongColumn(DataType type, long first, int size) {
    super(type, null, size);
    this.values = null;
    this.first = first;
  }

  /** As the constructor, for values whose {@link #magnitudeBits} are known without a look. */
  public static LongColumn bounded(
      DataType type, long[] values, long @Nullable [] nulls, int size, int magnitudeBits) {
    LongColumn column = new LongColumn(type, values, nulls, size);
    assert column.isWithin(magnitudeBits) : "a value has more than " + magnitudeBits + " bits";
    column.knownBits = magnitudeBits + 1;
    return column;
  }

  /** The values {@code first}, {@code first + 1} and so on, which take no memory. */
  public static LongColumn ascending(DataType type, long first, int size) {
    return new LongColumn(type, first, size);
  }

  /** The value array itself; may be longer than {@link #size}. */
  public long[] values() {
    long[] own = values;
    return own == null ? written() : own;
  }

  /**
   * No value, not even one that stands for NULL, has a magnitude above two to this power: what
   * tells that sums and products cannot overflow. The values are read at most once for it.
   */
  public int magnitudeBits() {
    int known = knownBits;
    if (known == 0) {
      long[] own = values();
      long all = 0;
      for (int row = 0; row < size; row++) {
        all |= own[row] ^ own[row] >> 63;
      }
      known = magnitudeBits(all) + 1;
      knownBits = known;
    }
    return known - 1;
  }

  /** The same of one value. */
  public static int magnitudeBits(long value) {
    return Long.SIZE - Long.numberOfLeadingZeros(value ^ value >> 63);
  }

  private boolean isWithin(int bits) {
    return bits >= Long.SIZE - 1
        || Arrays.stream(values(), 0, size).allMatch(v -> v >= -(1L << bits) && v <= 1L << bits);
  }

  private long[] written() {
    long[] all = written;
    if (all == null) {
      all = new long[size];
      for (int row = 0; row < size; row++) {
        all[row] = first + row;
      }
      written = all;
    }
    return all;
  }

  /** The value of a row. */
  public long get(int row) {
    long[] own = values;
    return own == null ? first + row : own[row];
  }

  @Override
  public LongColumn gather(int[] positions, int count) {
    long[] out = new long[count];
    boolean padded = NullBits.anyNegative(positions, count);
    long[] taken =
        padded
            ? NullBits.gather(nulls, positions, count)
            : NullBits.gatherPresent(nulls, positions, count);
    long[] own = values;
    if (own != null && !padded) {
      for (int i = 0; i < count; i++) {
        out[i] = own[positions[i]];
      }
    } else {
      for (int i = 0; i < count; i++) {
        int position = positions[i];
        out[i] = position < 0 ? 0 : get(position);
      }
    }
    return new LongColumn(type, out, taken, count);
  }

  /**
   * The rows under a mask of a column without NULLs.
   *
   * @param mask a bit a row
   * @param count how many bits are set
   */
  LongColumn compress(long[] mask, int count) {
    long[] out = new long[count];
    LongKernels.best().compress(values(), size, mask, out);
    return new LongColumn(type, out, null, count);
  }

  /**
   * The values, in which a NULL repeats a neighbour so that it does not widen their range. Not to
   * be changed.
   */
  public long[] withNullsFilled() {
    if (!mayHaveNulls()) {
      return values();
    }
    int size = size();
    long[] filled = Arrays.copyOf(values(), size);
    int first = 0;
    while (first < size && isNull(first)) {
      first++;
    }
    Arrays.fill(filled, 0, first, first < size ? filled[first] : 0);
    for (int row = first; (row = NullBits.next(nulls(), row, size)) < size; row++) {
      filled[row] = filled[row - 1];
    }
    return filled;
  }
}
