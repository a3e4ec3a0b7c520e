package io.phenixdb.storage.index.vector;

/**
 * The recall of a sample of searches.
 *
 * @param mean the mean of the searches' recalls, 0 to 1; 1 without searches
 * @param standardError of the mean
 */
public record RecallEstimate(double mean, double standardError) {
  /** One-sided 95 percent quantile of the normal distribution. */
  private static final double CONFIDENCE = 1.645;

  /** The estimate of some searches by their recalls. */
  public static RecallEstimate of(double[] recalls) {
    int count = recalls.length;
    if (count == 0) {
      return new RecallEstimate(1, 0);
    }
    double sum = 0;
    double squares = 0;
    for (double recall : recalls) {
      sum += recall;
      squares += recall * recall;
    }
    double mean = sum / count;
    double variance = Math.max(0, squares / count - mean * mean);
    return new RecallEstimate(mean, Math.sqrt(variance / Math.max(1, count - 1)));
  }

  /**
   * Whether another sample of as many queries of the same kind would have a recall of at least the
   * target with a probability of about 95 percent: the difference of two such samples has twice the
   * variance of one. Where searches find all or nothing, so that recalls are far from a normal
   * distribution, it is 92 percent.
   */
  public boolean promises(double target) {
    return mean - CONFIDENCE * Math.sqrt(2) * standardError >= target;
  }
}
