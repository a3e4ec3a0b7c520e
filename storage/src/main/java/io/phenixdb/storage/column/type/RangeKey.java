package io.phenixdb.storage.column.type;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The two ends of a range value as bytes that compare as the ends do. See docs/formats/values.md.
 */
public final class RangeKey {
  private static final int FINITE = 1;

  /**
   * An end has a byte for its infinity, one that says whether a bound follows, and one for its
   * side.
   */
  private static final int END_BYTES = 3;

  private final byte[] lower;
  private final byte[] upper;

  private RangeKey(byte[] lower, byte[] upper) {
    this.lower = lower;
    this.upper = upper;
  }

  /** The ends of the range whose key lies between two positions; null for the empty range. */
  public static @Nullable RangeKey of(DataType type, byte[] bytes, int start, int end) {
    if (start == end) {
      return null;
    }
    int middle = start + END_BYTES;
    if (bytes[start] == FINITE) {
      DataType bound = Objects.requireNonNull(Objects.requireNonNull(type.extension()).boundType());
      middle += bound.layout() == Layout.LONG ? Long.BYTES : stringLength(bytes, start + 2);
    }
    return new RangeKey(
        Arrays.copyOfRange(bytes, start, middle), Arrays.copyOfRange(bytes, middle, end));
  }

  /** The length of a string with the two zero bytes that end it. */
  private static int stringLength(byte[] bytes, int start) {
    int end = start;
    while (bytes[end] != 0 || bytes[end + 1] != 0) {
      end++;
    }
    return end + 2 - start;
  }

  /** Compares the lower ends. */
  public int compareLower(RangeKey other) {
    return Arrays.compareUnsigned(lower, other.lower);
  }

  /** Whether two ranges have a value in common. */
  public boolean overlaps(RangeKey other) {
    return Arrays.compareUnsigned(lower, other.upper) < 0
        && Arrays.compareUnsigned(other.lower, upper) < 0;
  }

  /** A number for the lower end, in the order of the ends. Near ends may share one. */
  public long lowerPosition() {
    return position(lower);
  }

  /** The same for the upper end. */
  public long upperPosition() {
    return position(upper);
  }

  private static long position(byte[] end) {
    if (end[0] != FINITE) {
      return end[0] < FINITE ? Long.MIN_VALUE : Long.MAX_VALUE;
    }
    return ByteBuffer.wrap(Arrays.copyOfRange(end, 2, 2 + Long.BYTES)).getLong() ^ Long.MIN_VALUE;
  }
}
