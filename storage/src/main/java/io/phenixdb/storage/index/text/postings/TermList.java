package io.phenixdb.storage.index.text.postings;

/** The posting list of a term, within documents of a segment whose row ids ascend. */
record TermList(Term term, WordScore score, RowRuns.Ascending range) implements ScoredList {
  @Override
  public long firstRowId() {
    return range.runs().rowIds()[range.firstRun()];
  }

  @Override
  public Cursor open() {
    return new RowCursor(term.part().blocks(term, score), range);
  }

  /** Translates between row ids and the documents of the posting list. */
  private static final class RowCursor implements Cursor {
    private final BlockCursor postings;
    private final RowRuns.Ascending range;
    private final RowRuns runs;
    private long start;

    /** The first document of the window, and the first one behind it. */
    private int from;

    private int to;

    /** Whether each row id of the window has a document. */
    private boolean isDense;

    RowCursor(BlockCursor postings, RowRuns.Ascending range) {
      this.postings = postings;
      this.range = range;
      this.runs = range.runs();
    }

    @Override
    public long next(long rowId) {
      int document = postings.possibleFrom(range.ceiling(rowId));
      return document < range.endDocument() ? runs.rowId(document) : END;
    }

    @Override
    public double enter(long rowId) {
      start = rowId;
      from = range.ceiling(rowId);
      to = range.ceiling(rowId + WINDOW);
      isDense = to - from == WINDOW;
      return from == to ? 0 : postings.bestScore(from, to);
    }

    @Override
    public void addScores(double[] scores, long[] places) {
      if (isDense) {
        postings.addScores(from, to, from, scores, places);
        return;
      }
      for (int document = postings.advance(from); document < to; ) {
        int end = Math.min(to, runs.endOfRun(document));
        int origin = document - (int) (runs.rowId(document) - start);
        postings.addScores(document, end, origin, scores, places);
        document = postings.advance(end);
      }
    }

    /** The document at a place, or -1. */
    private int document(int place) {
      if (isDense) {
        return from + place;
      }
      int document = range.ceiling(start + place);
      return document < to && runs.rowId(document) == start + place ? document : -1;
    }

    @Override
    public boolean lacks(int place) {
      int document = document(place);
      return document < 0 || postings.lacks(document);
    }

    @Override
    public double score(int place) {
      int document = document(place);
      return document >= 0 && postings.advance(document) == document ? postings.score() : 0;
    }
  }
}
