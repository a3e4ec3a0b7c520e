package io.phenixdb.storage.index.text.postings;

import java.util.Arrays;

/**
 * MaxScore one document at a time, for words that few documents of a part have. Its cost depends on
 * their postings and not on the size of the part. For one search of one part.
 */
final class SparseSearch {
  private final BlockCursor[] cursors;
  private final double[] bounds;

  /** The current document of each cursor. */
  private final int[] documents;

  /** The first cursors, whose words together cannot make a document one of the best. */
  private int weak;

  private double weakBound;

  /** Takes the first {@code count} cursors, in the ascending order of their best scores. */
  SparseSearch(BlockCursor[] cursors, double[] bounds, int count) {
    this.cursors = cursors;
    this.bounds = bounds;
    this.documents = new int[count];
    Arrays.setAll(documents, i -> cursors[i].advance(0));
  }

  /** Adds all documents whose scores suffice, ascending. */
  void run(PartSearch.Hits hits) {
    double least = hits.least();
    for (int document = next(0, least);
        document != PostingCursor.END;
        document = next(document + 1, least)) {
      if (mayReach(document, least)) {
        double score = 0;
        for (int i = 0; i < documents.length; i++) {
          score += documents[i] == document ? cursors[i].score() : 0;
        }
        if (score >= least) {
          hits.add(document, score);
          least = hits.least();
        }
      }
    }
  }

  /** The first document from one on with a word that is not weak. */
  private int next(int from, double least) {
    while (weak < documents.length && weakBound + bounds[weak] < least) {
      weakBound += bounds[weak++];
    }
    int first = PostingCursor.END;
    for (int i = weak; i < documents.length; i++) {
      first = Math.min(first, advance(i, from));
    }
    return first;
  }

  /** Decides by the words of a document alone, because reading its length is a cache miss. */
  private boolean mayReach(int document, double least) {
    double most = weakBound;
    for (int i = weak; i < documents.length; i++) {
      most += documents[i] == document ? bounds[i] : 0;
    }
    for (int i = weak - 1; i >= 0 && most >= least; i--) {
      most -= advance(i, document) == document ? 0 : bounds[i];
    }
    return most >= least;
  }

  private int advance(int cursor, int from) {
    if (documents[cursor] < from) {
      documents[cursor] = cursors[cursor].advance(from);
    }
    return documents[cursor];
  }
}
