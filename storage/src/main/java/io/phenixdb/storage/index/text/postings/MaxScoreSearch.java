package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextQuery;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the best documents with any of some words without scoring all of them: MaxScore (Turtle and
 * Flood, 1995) with the best scores of blocks (Ding and Suel, 2011). Confined to one thread.
 *
 * <p>For each window of {@link #WINDOW} documents:
 *
 * <ol>
 *   <li>The words are sorted by the best score that they can give there.
 *   <li>The first ones are non-essential as long as the sum of their bounds is below the current
 *       top-k threshold. Where that is all, the window is done.
 *   <li>The lists of the other words are read and scored.
 *   <li>The documents so found are looked up in the lists of the first words, each for as long as
 *       it can still be among the best.
 * </ol>
 */
final class MaxScoreSearch {
  private static final int WINDOW = 1 << 12;

  /** More words are not worth sorting for each window. */
  private static final int MOST_WORDS = 64;

  /** With this many documents for each posting, a {@link SparseSearch} is faster than windows. */
  private static final int SPARSE = 24;

  private final List<String> words;
  private final List<WordScore> wordScores;
  private final SparseSearch sparse;
  private double[] scores = {};
  private final long[] matches = new long[WINDOW / Long.SIZE];

  /** The lists of the part that is searched, in the order of {@link #bounds}. */
  private final BlockCursor[] cursors;

  /** The best score that each word can give in the window, ascending. */
  private final double[] bounds;

  private MaxScoreSearch(List<String> words, QueryWeights weights) {
    this.words = words;
    this.wordScores = WordScore.of(words, weights, Integer.MAX_VALUE);
    this.sparse = new SparseSearch(wordScores);
    this.cursors = new BlockCursor[words.size()];
    this.bounds = new double[words.size()];
  }

  /** A search, or null where the query is not one for any of a few words. */
  static @Nullable MaxScoreSearch of(TextQuery query, QueryWeights weights) {
    return words(query) instanceof List<String> any ? new MaxScoreSearch(any, weights) : null;
  }

  /** The words of a query for any of a few words; null for another query. */
  static @Nullable List<String> words(TextQuery query) {
    List<TextQuery> parts =
        query instanceof TextQuery.Clauses any && any.must().isEmpty() && any.mustNot().isEmpty()
            ? any.should()
            : List.of(query);
    List<String> words = new ArrayList<>();
    for (TextQuery part : parts) {
      if (!(part instanceof TextQuery.Word word) || words.size() == MOST_WORDS) {
        return null;
      }
      words.add(word.word());
    }
    return words;
  }

  /** Adds all documents of a part whose scores suffice. */
  void run(IndexSegment part, PartSearch.Hits hits) {
    @Nullable Term[] terms = new Term[words.size()];
    long postings = 0;
    for (int i = 0; i < terms.length; i++) {
      terms[i] = part.at(words.get(i));
      postings += terms[i] instanceof Term term ? term.count() : 0;
    }
    if (postings > part.documents() / SPARSE) {
      runWindows(part, terms, hits);
    } else {
      sparse.run(part, terms, hits);
    }
  }

  private void runWindows(IndexSegment part, @Nullable Term[] terms, PartSearch.Hits hits) {
    scores = scores.length == 0 ? new double[WINDOW] : scores;
    int count = 0;
    for (int i = 0; i < terms.length; i++) {
      if (terms[i] instanceof Term term) {
        cursors[count++] = part.blocks(term, wordScores.get(i));
      }
    }
    for (int from = 0; from < part.documents(); from += WINDOW) {
      int to = Math.min(part.documents(), from + WINDOW);
      sort(count, from, to);
      double least = hits.least();
      int weak = 0;
      double weakBound = 0;
      while (weak < count && weakBound + bounds[weak] < least) {
        weakBound += bounds[weak++];
      }
      if (weak < count) {
        for (int i = weak; i < count; i++) {
          cursors[i].addScores(from, to, from, scores, matches);
        }
        complete(from, weak, weakBound, hits);
      }
    }
  }

  /** By insertion: the order seldom changes from one window to the next. */
  private void sort(int count, int from, int to) {
    for (int i = 0; i < count; i++) {
      BlockCursor cursor = cursors[i];
      double bound = cursor.bestScore(from, to);
      int place = i;
      for (; place > 0 && bounds[place - 1] > bound; place--) {
        bounds[place] = bounds[place - 1];
        cursors[place] = cursors[place - 1];
      }
      bounds[place] = bound;
      cursors[place] = cursor;
    }
  }

  /** Adds what the weak words give to the documents of a window, and clears it. */
  private void complete(int from, int weak, double weakBound, PartSearch.Hits hits) {
    double least = hits.least();
    for (int word = 0; word < matches.length; word++) {
      for (long rest = matches[word]; rest != 0; rest &= rest - 1) {
        int place = (word << 6) + Long.numberOfTrailingZeros(rest);
        double most = completed(from + place, scores[place] + weakBound, weak, least);
        scores[place] = 0;
        if (most >= least) {
          hits.add(from + place, most);
          least = hits.least();
        }
      }
      matches[word] = 0;
    }
  }

  /**
   * The score of a document, or any number below the least one that counts where it is below that.
   * Scores add up without rounding, so what is left of the bound at the end is the score.
   *
   * @param bound its score with the best scores of all weak words
   */
  private double completed(int document, double bound, int weak, double least) {
    double most = bound;
    for (int i = weak - 1; i >= 0 && most >= least; i--) {
      most -= cursors[i].lacks(document) ? bounds[i] : 0;
    }
    for (int i = weak - 1; i >= 0 && most >= least && bounds[i] > 0; i--) {
      BlockCursor cursor = cursors[i];
      if (!cursor.lacks(document)) {
        most -= bounds[i];
        most += cursor.advance(document) == document ? cursor.score() : 0;
      }
    }
    return most;
  }
}
