package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.Bm25;
import io.phenixdb.storage.index.text.QueryWeights;
import java.util.List;

/**
 * Scores documents for one term of a query. The scores of the usual frequencies are kept, as a
 * division is slow. Confined to one thread.
 */
final class WordScore {
  /** For a cursor whose scores nobody reads. It keeps nothing, so threads can share it. */
  static final WordScore ZERO = new WordScore(new Bm25(1), 0, 0);

  private static final int MOST_KEPT_FREQUENCY = 2;

  private final Bm25 bm25;
  private final double weight;

  /** By frequency and length code; 0 where it has not been asked for. */
  private final double[] kept;

  /**
   * Scores of a word.
   *
   * @param documents how many may be asked about; nothing is kept for a few
   */
  WordScore(Bm25 bm25, double weight, int documents) {
    int places = MOST_KEPT_FREQUENCY << Byte.SIZE;
    this.kept = new double[documents < places ? 0 : places];
    this.bm25 = bm25;
    this.weight = weight;
  }

  /** The scores of some words of a query, for up to a number of documents. */
  static List<WordScore> of(List<String> words, QueryWeights weights, int documents) {
    return words.stream()
        .map(word -> new WordScore(weights.bm25(), weights.of(word), documents))
        .toList();
  }

  double of(int frequency, int lengthCode) {
    if (frequency > MOST_KEPT_FREQUENCY || kept.length == 0) {
      return bm25.score(weight, frequency, lengthCode);
    }
    int place = (frequency - 1) << Byte.SIZE | lengthCode;
    double score = kept[place];
    if (score == 0) {
      score = bm25.score(weight, frequency, lengthCode);
      kept[place] = score;
    }
    return score;
  }
}
