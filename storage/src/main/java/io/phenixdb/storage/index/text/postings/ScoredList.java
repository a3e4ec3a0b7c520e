package io.phenixdb.storage.index.text.postings;

/**
 * Rows with positive scores, in the order of their ids. The lists of different indexes can
 * therefore be searched together. Immutable.
 */
public interface ScoredList {
  /** How many consecutive row ids a cursor looks at together. */
  int WINDOW = 1 << 12;

  /** The row id behind the end of every list. */
  long END = Long.MAX_VALUE;

  /** No row of the list has a smaller id. */
  long firstRowId();

  /** A cursor before the first window. */
  Cursor open();

  /**
   * Reads a list in ascending windows. A place is the distance of a row id from the start of the
   * window. Confined to one thread.
   */
  interface Cursor {
    /** The first row id from one on that may be in the list, or {@link ScoredList#END}. */
    long next(long rowId);

    /** Moves to the window that starts at a row id, and returns an upper bound of its scores. */
    double enter(long rowId);

    /** Adds the scores of the window by place, and sets a bit for each of these places. */
    void addScores(double[] scores, long[] places);

    /** Whether a place is known to have no score, without decoding anything. */
    boolean lacks(int place);

    /** The score at a place, or 0. Places must not descend. */
    double score(int place);
  }
}
