package io.phenixdb.storage.index.vector;

/**
 * How good the result of a search should be.
 *
 * @param accuracyPercent the recall to aim for, 1 to 99; 100 means exact
 * @param widening the search takes the effort that is calibrated for this many times its rows
 */
public record SearchTarget(int accuracyPercent, int widening) {
  /** An accuracy at its calibrated effort. */
  public static SearchTarget of(int accuracyPercent) {
    return new SearchTarget(accuracyPercent, 1);
  }

  /** The accuracy that decides how far estimates are trusted. Trusting them caps the recall. */
  public int rankingAccuracy() {
    return widening == 1 ? accuracyPercent : 99;
  }
}
