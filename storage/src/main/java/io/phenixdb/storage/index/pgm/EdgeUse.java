package io.phenixdb.storage.index.pgm;

/**
 * The usage statistics of an edge. Immutable.
 *
 * @param counts for each half-life of {@link LearningRule}, as of the last use; not to be changed
 * @param times how often the edge was used since it was remembered
 * @param lastMillis when it was used last, in milliseconds since 1970
 * @param unlikelySinceMillis since when a shortcut has been unlikely; {@link #LIKELY} or {@link
 *     #NO_SHORTCUT} otherwise
 */
public record EdgeUse(double[] counts, long times, long lastMillis, long unlikelySinceMillis) {
  /** Marks an edge that a user has inserted. */
  public static final long NO_SHORTCUT = -1;

  /** Marks a shortcut that is likely enough to stay. */
  public static final long LIKELY = 0;

  /** An edge that was never used. */
  public static final EdgeUse NONE =
      new EdgeUse(new double[LearningRule.HALF_LIVES], 0, 0, NO_SHORTCUT);

  /** What a half-life has left of the count at a moment. */
  public double count(int halfLife, long atMillis) {
    return LearningRule.left(counts[halfLife], halfLife, atMillis - lastMillis);
  }

  /** Whether nothing is left of it at a moment. */
  public boolean isForgotten(long atMillis) {
    return LearningRule.isForgotten(count(LearningRule.YEAR, atMillis));
  }

  /** Whether the learner has inserted the edge. */
  public boolean isShortcut() {
    return unlikelySinceMillis != NO_SHORTCUT;
  }

  /** The same counts with another {@link #unlikelySinceMillis}. */
  public EdgeUse unlikelySince(long millis) {
    return new EdgeUse(counts, times, lastMillis, millis);
  }

  /** After some more uses, the last of them at a moment. A negative amount takes uses back. */
  public EdgeUse used(double amount, long atMillis) {
    long last = Math.max(lastMillis, atMillis);
    double[] after = new double[counts.length];
    for (int i = 0; i < after.length; i++) {
      after[i] = count(i, last) + amount;
    }
    long more = (long) Math.ceil(Math.max(0, amount));
    return new EdgeUse(after, times + more, last, unlikelySinceMillis);
  }
}
