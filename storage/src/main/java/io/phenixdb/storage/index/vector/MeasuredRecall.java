package io.phenixdb.storage.index.vector;

/**
 * The recall of the searches that users have sent.
 *
 * @param mean 0 to 1; NaN without searches
 * @param searches how many were checked
 */
public record MeasuredRecall(double mean, int searches) {
  public static final MeasuredRecall NONE = new MeasuredRecall(Double.NaN, 0);

  /** That of both samples together. */
  public MeasuredRecall and(MeasuredRecall other) {
    int both = searches + other.searches;
    return searches == 0
        ? other
        : other.searches == 0
            ? this
            : new MeasuredRecall((mean * searches + other.mean * other.searches) / both, both);
  }
}
