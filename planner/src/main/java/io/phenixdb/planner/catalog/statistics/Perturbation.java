package io.phenixdb.planner.catalog.statistics;

import java.util.SplittableRandom;

/**
 * Pseudo-random decisions that change how a statement runs, but never its result. Each depends only
 * on the seed and on its subject, so it does not change when another one is added. Immutable.
 *
 * @param seed 0 changes nothing
 */
public record Perturbation(long seed) {
  /** Changes nothing. */
  public static final Perturbation NONE = new Perturbation(0);

  /** Whether it changes anything. */
  public boolean isActive() {
    return seed != 0;
  }

  /** A number from 0 to below a bound; 0 without a seed. */
  public int pick(String subject, int bound) {
    return seed == 0
        ? 0
        : new SplittableRandom(new SplittableRandom(seed).nextLong() + subject.hashCode())
            .nextInt(bound);
  }

  /** True for one of this many seeds; false without a seed. */
  public boolean oneIn(int seeds, String subject) {
    return pick(subject, seeds) == 1;
  }

  /** One of some factors; the first without a seed. */
  public double factor(String subject, double... factors) {
    return factors[pick(subject, factors.length)];
  }
}
