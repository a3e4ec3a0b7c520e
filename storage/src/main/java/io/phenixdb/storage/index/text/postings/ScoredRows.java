package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.vector.RowFilter;
import java.util.Arrays;

/** A list whose scores are all computed in advance. */
public final class ScoredRows implements ScoredList {
  private final long[] rowIds;
  private final double[] scores;
  private final double highest;

  /** The list of some matches in any order. */
  public ScoredRows(TextMatches matches) {
    rowIds = Arrays.copyOf(matches.rowIds(), matches.count());
    scores = new double[rowIds.length];
    Arrays.sort(rowIds);
    for (int i = 0; i < rowIds.length; i++) {
      long rowId = matches.rowIds()[i];
      scores[rowIds[i] == rowId ? i : Arrays.binarySearch(rowIds, rowId)] = matches.scores()[i];
    }
    double most = 0;
    for (double score : scores) {
      most = Math.max(most, score);
    }
    highest = most;
  }

  /** Its highest score, or 0. */
  public double highest() {
    return highest;
  }

  /**
   * Offers the rows that pass a test, with their scores times a factor. Only wanted ones are
   * tested.
   */
  public void offerTo(HighestScores best, double factor, RowFilter test) {
    for (int i = 0; i < rowIds.length; i++) {
      if (best.wants(factor * scores[i], rowIds[i]) && test.accepts(rowIds[i])) {
        best.offer(factor * scores[i], rowIds[i]);
      }
    }
  }

  /** The score of a row, or 0. O(log rows). */
  public double score(long rowId) {
    int at = Arrays.binarySearch(rowIds, rowId);
    return at < 0 ? 0 : scores[at];
  }

  @Override
  public long firstRowId() {
    return rowIds.length == 0 ? END : rowIds[0];
  }

  @Override
  public Cursor open() {
    return new ArrayCursor();
  }

  private final class ArrayCursor implements Cursor {
    private long start;
    private int at;

    /** The first position behind the window. */
    private int end;

    @Override
    public long next(long rowId) {
      return end == rowIds.length ? END : Math.max(rowId, rowIds[end]);
    }

    @Override
    public double enter(long rowId) {
      start = rowId;
      double bound = 0;
      for (at = end; end < rowIds.length && rowIds[end] < start + WINDOW; end++) {
        bound = Math.max(bound, scores[end]);
      }
      return bound;
    }

    @Override
    public void addScores(double[] sums, long[] places) {
      for (; at < end; at++) {
        int place = (int) (rowIds[at] - start);
        places[place >>> 6] |= 1L << place;
        sums[place] += scores[at];
      }
    }

    @Override
    public boolean lacks(int place) {
      return score(place) == 0;
    }

    @Override
    public double score(int place) {
      while (at < end && rowIds[at] < start + place) {
        at++;
      }
      return at < end && rowIds[at] == start + place ? scores[at] : 0;
    }
  }
}
