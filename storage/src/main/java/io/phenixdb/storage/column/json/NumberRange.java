package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/**
 * The bounds of the numbers of a path in a block. Each number is stored multiplied by ten to the
 * power of the scale, and so are the bounds.
 *
 * @param withJsonNull whether the path also has JSON's null
 */
public record NumberRange(int scale, long min, long max, boolean withJsonNull) {
  /** The most digits of a stored number. */
  static final int MAX_DIGITS = DataType.MAX_LONG_DECIMAL_PRECISION;

  /** Doubles hold all integers below this one. */
  private static final long EXACT_DOUBLES = 1L << 53;

  private static final long[] POWERS =
      LongStream.iterate(1, power -> 10 * power).limit(MAX_DIGITS + 1L).toArray();

  /** The range of a block, given the bounds of its values and of their forms. */
  public static NumberRange of(long min, long max, int minForm, int maxForm) {
    return new NumberRange(maxForm, min, max, minForm == PathColumn.JSON_NULL);
  }

  /** The range of some numbers, not all of which are NULL. */
  static NumberRange of(LongColumn values, LongColumn forms) {
    LongSummaryStatistics numbers =
        Arrays.stream(values.withNullsFilled(), 0, values.size()).summaryStatistics();
    LongSummaryStatistics scales =
        Arrays.stream(forms.withNullsFilled(), 0, forms.size()).summaryStatistics();
    return of(numbers.getMin(), numbers.getMax(), (int) scales.getMin(), (int) scales.getMax());
  }

  /** The range that includes this one and another of the same scale. */
  NumberRange union(NumberRange other) {
    return new NumberRange(
        scale,
        Math.min(min, other.min),
        Math.max(max, other.max),
        withJsonNull || other.withJsonNull);
  }

  static long power(int exponent) {
    return POWERS[exponent];
  }

  /**
   * Whether a cast succeeds for each row and keeps its value. For DOUBLE, whether one division
   * gives the nearest value.
   */
  boolean fit(NumberCast cast) {
    if (withJsonNull && cast.ofJson()) {
      return false;
    }
    DataType type = cast.type();
    long magnitude = Math.max(-min, max);
    return switch (type.kind()) {
      case SMALLINT -> scale == 0 && magnitude <= Short.MAX_VALUE;
      case INTEGER -> scale == 0 && magnitude <= Integer.MAX_VALUE;
      case BIGINT -> scale == 0;
      case DOUBLE -> magnitude < EXACT_DOUBLES;
      case DECIMAL ->
          type.layout() == Layout.LONG
              && scale <= type.scale()
              && type.scale() <= type.precision()
              && magnitude < power(type.precision() - type.scale() + scale);
      default -> type.equals(DataType.NUMERIC);
    };
  }

  /** Whether a number may satisfy a condition; there are no false negatives. */
  public boolean mayMatch(PathRange.Numbers wanted) {
    return !fit(wanted.cast()) || first(wanted) <= last(wanted);
  }

  /** The smallest stored number in this range that reaches a lower bound, or one more than all. */
  long first(PathRange.Numbers wanted) {
    return wanted.lower() instanceof BigDecimal lower ? firstFrom(lower, wanted, min, max) : min;
  }

  /** The counterpart of {@link #first} for the upper bound. */
  long last(PathRange.Numbers wanted) {
    return wanted.upper() instanceof BigDecimal upper
        ? -firstFrom(upper.negate(), wanted, -max, -min)
        : max;
  }

  private long firstFrom(BigDecimal bound, PathRange.Numbers wanted, long least, long most) {
    boolean strict = wanted.strict();
    if (wanted.cast().type().kind() == TypeKind.DOUBLE) {
      return firstRoundedFrom(bound.doubleValue(), strict, least, most);
    }
    if (bound.compareTo(BigDecimal.valueOf(least, scale)) < 0) {
      return least;
    }
    if (bound.compareTo(BigDecimal.valueOf(most, scale)) > 0) {
      return most + 1;
    }
    RoundingMode rounding = strict ? RoundingMode.FLOOR : RoundingMode.CEILING;
    return bound.setScale(scale, rounding).unscaledValue().longValueExact() + (strict ? 1 : 0);
  }

  /** A binary search, because rounding keeps the order of numbers. */
  private long firstRoundedFrom(double bound, boolean strict, long least, long most) {
    long low = least;
    for (long high = most + 1; low < high; ) {
      long middle = (low + high) >> 1;
      double value = (double) middle / (double) power(scale);
      if (strict ? value > bound : value >= bound) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
