package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.numeric.NumericArithmetic;
import io.phenixdb.executor.value.codec.Decimals;
import java.math.BigDecimal;

/**
 * One exact NUMERIC sum for each group. Confined to one thread.
 *
 * <p>Sums of up to 18 digits are kept in primitive arrays, for the same reason as {@link
 * ValueSlots}. Only longer sums, NaN and the infinities are objects.
 */
final class NumericSums {
  private static final int COMPACT_DIGITS = 18;
  private static final long COMPACT_LIMIT = 1_000_000_000_000_000_000L;

  /** In place of a scale, marks a sum that is in {@link #objects}. */
  private static final int OBJECT = Integer.MIN_VALUE;

  private static final int OBJECT_BYTES = 112;

  private long[] unscaled = {};
  private int[] scales = {};
  private Number[] objects = {};

  /** Makes room for a number of groups. New ones are zero. */
  void ensure(int groups) {
    unscaled = Growth.to(unscaled, groups);
    scales = Growth.to(scales, groups);
  }

  Number get(int group) {
    return scales[group] == OBJECT
        ? objects[group]
        : BigDecimal.valueOf(unscaled[group], scales[group]);
  }

  void add(int group, Number value) {
    if (value instanceof BigDecimal finite
        && finite.scale() <= scales[group]
        && (long) finite.precision() + scales[group] - finite.scale() <= COMPACT_DIGITS) {
      long sum =
          unscaled[group] + unscaledOf(finite) * Decimals.power(scales[group] - finite.scale());
      if (Math.abs(sum) < COMPACT_LIMIT) {
        unscaled[group] = sum;
        return;
      }
    }
    set(group, NumericArithmetic.add(get(group), value));
  }

  private void set(int group, Number sum) {
    if (scales[group] != OBJECT && sum instanceof BigDecimal finite && isCompact(finite)) {
      unscaled[group] = unscaledOf(finite);
      scales[group] = finite.scale();
    } else {
      objects = Growth.to(objects, group + 1);
      objects[group] = sum;
      scales[group] = OBJECT;
    }
  }

  private static boolean isCompact(BigDecimal value) {
    return value.precision() <= COMPACT_DIGITS;
  }

  /** Unlike {@link BigDecimal#unscaledValue}, this creates no BigInteger. */
  private static long unscaledOf(BigDecimal value) {
    return value.scaleByPowerOfTen(value.scale()).longValue();
  }

  long sizeBytes() {
    return (long) scales.length * (Long.BYTES + Integer.BYTES)
        + (long) objects.length * OBJECT_BYTES;
  }
}
