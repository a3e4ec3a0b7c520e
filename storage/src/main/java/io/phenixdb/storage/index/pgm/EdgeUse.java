package io.phenixdb.storage.index.pgm;

/**
 * The usage statistics of an edge. Immutable.
 *
 * @param counts for each half-life of {@link LearningRule}, as of the last use; not to be changed
 * @param times how often the edge was used since it was remembered
 * @param lastMillis when it was used last, in milliseconds since 1970
 */
public record EdgeUse(double[] counts, long times, long lastMillis) {
  /** An edge that was never used. */
  public static final EdgeUse NONE = new EdgeUse(new double[LearningRule.HALF_LIVES], 0, 0);

  /** What a half-life has left of the count at a moment. */
  public double count(int halfLife, long atMillis) {
    return LearningRule.left(counts[halfLife], halfLife, atMillis - lastMillis);
  }

  /** Whether nothing is left of it at a moment. */
  public boolean isForgotten(long atMillis) {
    return LearningRule.isForgotten(count(LearningRule.YEAR, atMillis));
  }

  /** After some more uses, the last of them at a moment. */
  public EdgeUse used(long more, long atMillis) {
    long last = Math.max(lastMillis, atMillis);
    double[] after = new double[counts.length];
    for (int i = 0; i < after.length; i++) {
      after[i] = count(i, last) + more;
    }
    return new EdgeUse(after, times + more, last);
  }
}
