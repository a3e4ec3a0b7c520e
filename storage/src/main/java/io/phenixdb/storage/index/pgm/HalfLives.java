package io.phenixdb.storage.index.pgm;

/**
 * Measures how well each half-life of {@link LearningRule} has predicted the uses of one tenant's
 * edges. Immutable.
 *
 * @param bits the surprise of each half-life over about the last thousand uses; not to be changed
 */
public record HalfLives(double[] bits) {
  /** Nothing was told yet. */
  public static final HalfLives NONE = new HalfLives(new double[LearningRule.HALF_LIVES]);

  private static final double KEPT_AT_EACH_USE = 1 - 1.0 / 1000;

  /** After one more use, which each half-life thought so likely. */
  public HalfLives told(double[] probabilities) {
    double[] sums = new double[bits.length];
    for (int i = 0; i < sums.length; i++) {
      sums[i] = KEPT_AT_EACH_USE * bits[i] - Math.log(probabilities[i]) / Math.log(2);
    }
    return new HalfLives(sums);
  }

  /** The half-life that was surprised least; the slowest of equal ones. */
  public int best() {
    int best = LearningRule.YEAR;
    for (int i = best - 1; i >= 0; i--) {
      best = bits[i] < bits[best] ? i : best;
    }
    return best;
  }
}
