package io.phenixdb.executor.operator.series;

import java.util.Arrays;

/** Medians of a few numbers. Stateless. */
final class Medians {
  private Medians() {}

  /** The median of the first values of an array, which are sorted on the way; NaN of none. */
  static double of(double[] values, int count) {
    if (count == 0) {
      return Double.NaN;
    }
    Arrays.sort(values, 0, count);
    return values[(count - 1) / 2] / 2 + values[count / 2] / 2;
  }
}
