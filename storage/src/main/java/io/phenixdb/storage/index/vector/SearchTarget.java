package io.phenixdb.storage.index.vector;

/**
 * How good the result of a search should be.
 *
 * @param accuracyPercent the recall to aim for, 1 to 99; 100 means exact
 * @param widening a search for ten rows takes the effort that is calibrated for this many times as
 *     many
 */
public record SearchTarget(int accuracyPercent, int widening) {
  /** An accuracy at its calibrated effort. */
  public static SearchTarget of(int accuracyPercent) {
    return new SearchTarget(accuracyPercent, 1);
  }

  /**
   * The rows whose calibrated effort a search for k rows takes. Searches for many rows widen less,
   * because what unlike queries miss lies mostly in the first steps, which all searches share.
   */
  public double rows(int k) {
    return k + (widening - 1) * Math.min(k, Math.sqrt((double) HeldBackQueries.K * k));
  }

  /** The accuracy that decides how far estimates are trusted. Trusting them caps the recall. */
  public int rankingAccuracy() {
    return widening == 1 ? accuracyPercent : 99;
  }
}
