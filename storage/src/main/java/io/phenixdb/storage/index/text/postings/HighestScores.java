package io.phenixdb.storage.index.text.postings;

import java.util.PriorityQueue;

/**
 * The rows with the highest scores seen so far, up to a limit. Ties go to the smaller row id.
 * Confined to one thread.
 */
public final class HighestScores {
  private final int limit;
  private final PriorityQueue<Match> worstFirst =
      new PriorityQueue<>((one, other) -> one.compare(other.score(), other.rowId()));

  /** The head of the queue once that is full. */
  private double least = Double.NEGATIVE_INFINITY;

  private record Match(double score, long rowId) {
    /** Negative if another row is better than this one. */
    int compare(double otherScore, long otherRowId) {
      int byScore = Double.compare(score, otherScore);
      return byScore != 0 ? byScore : Long.compare(otherRowId, rowId);
    }
  }

  /** No rows yet; memory grows with the rows held. */
  public HighestScores(int limit) {
    this.limit = limit;
  }

  /** The score that a row must reach to be kept; negative infinity until the limit is reached. */
  public double least() {
    return least;
  }

  /** Whether a row would be kept. */
  public boolean wants(double score, long rowId) {
    return !(score < least)
        && (worstFirst.size() < limit
            || (worstFirst.peek() instanceof Match worst && worst.compare(score, rowId) < 0));
  }

  /** Offers a row that is not held yet. O(log limit). */
  public void offer(double score, long rowId) {
    if (wants(score, rowId)) {
      if (worstFirst.size() == limit) {
        worstFirst.remove();
      }
      worstFirst.add(new Match(score, rowId));
      if (worstFirst.size() == limit) {
        least = worstFirst.element().score();
      }
    }
  }

  /** The rows, best first; empties this object. */
  public TextMatches drain() {
    int count = worstFirst.size();
    least = Double.NEGATIVE_INFINITY;
    long[] rowIds = new long[count];
    double[] scores = new double[count];
    for (int i = count - 1; i >= 0; i--) {
      Match worst = worstFirst.remove();
      rowIds[i] = worst.rowId();
      scores[i] = worst.score();
    }
    return new TextMatches(rowIds, scores, count);
  }
}
