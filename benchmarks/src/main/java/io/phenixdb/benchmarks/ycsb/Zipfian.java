package io.phenixdb.benchmarks.ycsb;

import java.util.SplittableRandom;

/**
 * Ranks from 0 on, of which rank {@code r} is drawn in proportion to {@code 1 / (r + 1)^0.99}: the
 * method of Gray, Sundaresan, Englert, Baclawski and Weinberger, "Quickly Generating Billion-Record
 * Synthetic Databases", SIGMOD 1994. It is exact for the first two ranks and close for the others.
 * Unlike there, the tail of the sum zeta is an integral, so that any number of items costs the
 * same. Immutable.
 */
final class Zipfian {
  private static final double THETA = 0.99;
  private static final int SUMMED_TERMS = 64;
  private static final double ZETA_OF_SUMMED = summed(SUMMED_TERMS);
  private static final double ZETA_OF_TWO = summed(2);

  private final long items;
  private final double zeta;
  private final double eta;

  /**
   * @param items at least one
   */
  Zipfian(long items) {
    this.items = items;
    zeta =
        items <= SUMMED_TERMS
            ? summed((int) items)
            : ZETA_OF_SUMMED + integral(items + 0.5) - integral(SUMMED_TERMS + 0.5);
    eta = (1 - Math.pow(2.0 / items, 1 - THETA)) / (1 - ZETA_OF_TWO / zeta);
  }

  long next(SplittableRandom random) {
    double uniform = random.nextDouble();
    if (uniform * zeta < ZETA_OF_TWO) {
      return uniform * zeta < 1 ? 0 : 1;
    }
    double share = Math.pow(eta * uniform - eta + 1, 1 / (1 - THETA));
    return Math.min(items - 1, (long) (items * share));
  }

  private static double summed(int terms) {
    double sum = 0;
    for (int term = 1; term <= terms; term++) {
      sum += Math.pow(term, -THETA);
    }
    return sum;
  }

  private static double integral(double end) {
    return Math.pow(end, 1 - THETA) / (1 - THETA);
  }
}
