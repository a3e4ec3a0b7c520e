package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value of a range type: all values between two cuts. Ranges of integers and dates are held as
 * {@code [lower, upper)}. The key has the cuts, and is empty for the empty range; the tail has the
 * bounds.
 */
public record ValueRange(Cut lower, Cut upper) {
  /** The range without values. */
  public static final ValueRange EMPTY = new ValueRange(Cut.LOWEST, Cut.LOWEST);

  /**
   * A place between values.
   *
   * @param bound in the layout of its type; null for the place below or above all values
   * @param above whether the place is just above the bound rather than just below it
   */
  public record Cut(@Nullable Object bound, boolean above) implements Comparable<Cut> {
    static final Cut LOWEST = new Cut(null, false);

    @Override
    public int compareTo(Cut other) {
      int order =
          bound == null || other.bound == null
              ? Integer.compare(infinity(), other.infinity())
              : bound instanceof Long number
                  ? number.compareTo((Long) other.bound)
                  : ExtendedValues.compare((byte[]) bound, (byte[]) other.bound);
      return order != 0 ? order : Boolean.compare(above, other.above);
    }

    private void appendKey(ByteWriter key, DataType type) {
      key.putByte(infinity() + 1);
      OrderKeys.append(key, type, bound);
      key.putByte(above ? 1 : 0);
    }

    private int infinity() {
      return bound != null ? 0 : above ? 1 : -1;
    }
  }

  /** The type of the bounds of a range type. */
  public static DataType boundType(DataType type) {
    return Objects.requireNonNull(Objects.requireNonNull(type.extension()).boundType());
  }

  /**
   * The range of two bounds, either of which may be missing; 22000 if the lower is the greater.
   *
   * @param brackets one of {@code []}, {@code [)}, {@code (]} and {@code ()}
   */
  public static ValueRange of(
      @Nullable Object lower, @Nullable Object upper, String brackets, DataType type) {
    if (new Cut(lower, false).compareTo(new Cut(upper, true)) > 0) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION, "the lower bound of a range is above its upper bound");
    }
    Cut from = new Cut(lower, lower != null && brackets.startsWith("("));
    Cut to = new Cut(upper, upper == null || brackets.endsWith("]"));
    return from.compareTo(to) >= 0 ? EMPTY : between(canonical(from, type), canonical(to, type));
  }

  /** The range between two cuts, which is empty unless they ascend. */
  public static ValueRange between(Cut lower, Cut upper) {
    return lower.compareTo(upper) < 0 ? new ValueRange(lower, upper) : EMPTY;
  }

  /** Just above a discrete value is just below the next one. */
  private static Cut canonical(Cut cut, DataType type) {
    if (!cut.above
        || !(cut.bound instanceof Long bound)
        || type.is(ExtendedKind.TSRANGE)
        || type.is(ExtendedKind.TSTZRANGE)) {
      return cut;
    } else if (type.is(ExtendedKind.DATERANGE)) {
      return DateTimes.isInfiniteDate(bound)
          ? cut
          : new Cut(DateTimes.finiteDate(bound + 1), false);
    } else if (bound == Integers.max(boundType(type))) {
      throw Errors.resultOutOfRange("a range", boundType(type));
    }
    return new Cut(bound + 1, false);
  }

  /** The value of a stored form. */
  public static ValueRange decode(byte[] value) {
    return decode(value, value.length);
  }

  /** The value of the stored form that ends at a position. */
  public static ValueRange decode(byte[] bytes, int end) {
    PackedReader in = PackedReader.ofTail(bytes, end);
    in.count();
    Object lower = in.next();
    Object upper = in.next();
    long above = (Long) Objects.requireNonNull(in.next());
    return new ValueRange(new Cut(lower, (above & 1) != 0), new Cut(upper, (above & 2) != 0));
  }

  /** The stored form. */
  public byte[] encode(DataType type) {
    ByteWriter key = new ByteWriter(64);
    if (!isEmpty()) {
      lower.appendKey(key, boundType(type));
      upper.appendKey(key, boundType(type));
    }
    long above = (lower.above ? 1L : 0L) | (upper.above ? 2L : 0L);
    return PackedValues.asTail(key, new @Nullable Object[] {lower.bound, upper.bound, above});
  }

  /** Whether it has no value. */
  public boolean isEmpty() {
    return upper.bound == null && !upper.above;
  }

  /** Whether its lower bound is one of its values. */
  public boolean includesLower() {
    return lower.bound != null && !lower.above;
  }

  /** Whether its upper bound is one of its values. */
  public boolean includesUpper() {
    return upper.bound != null && upper.above;
  }
}
