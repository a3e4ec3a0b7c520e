package io.phenixdb.storage.index.text.postings;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Scores the documents of a part for words that few of them have, one word at a time. Nearly all
 * such documents have only one of the words, and a hashed bitmap tells them from the others. So the
 * lists need not be merged. For one query, whose parts share its arrays.
 */
final class SparseSearch {

  private final List<Postings> words;
  private byte[] lengths = {};
  private long[] seen = {};

  /** Has the bits of all documents with several words, and of a few others. */
  private long[] repeated = {};

  private static final class Postings {
    final int number;
    final WordScore score;
    int[] documents = {};
    int[] frequencies = {};
    int count;

    Postings(int number, WordScore score) {
      this.number = number;
      this.score = score;
    }

    void read(@Nullable TermCursor term) {
      count = term == null ? 0 : term.count();
      if (documents.length < count) {
        documents = new int[count + count / 4];
        frequencies = new int[documents.length];
      }
      if (term != null) {
        term.read(documents, frequencies);
      }
    }
  }

  SparseSearch(List<WordScore> scores) {
    // Rare words score best, and raise the least score for the others.
    words =
        IntStream.range(0, scores.size())
            .mapToObj(i -> new Postings(i, scores.get(i)))
            .sorted(Comparator.comparingDouble(word -> -word.score.of(1, 0)))
            .toList();
  }

  /** Adds all documents whose scores suffice. */
  void run(IndexSegment part, @Nullable TermCursor[] terms, PartSearch.Hits hits) {
    lengths = part.lengths();
    int postings = 0;
    for (Postings word : words) {
      word.read(terms[word.number]);
      postings += word.count;
    }
    markRepeated(postings);
    for (int word = 0; word < words.size(); word++) {
      score(word, hits);
    }
  }

  private void markRepeated(int postings) {
    int size =
        Math.max(
            seen.length,
            2 * Integer.highestOneBit(Math.min(lengths.length / Long.SIZE, postings) | 1));
    if (size > seen.length) {
      seen = new long[size];
      repeated = new long[size];
    } else {
      Arrays.fill(seen, 0);
      Arrays.fill(repeated, 0);
    }
    for (Postings word : words) {
      for (int i = 0; i < word.count; i++) {
        int document = word.documents[i];
        int at = document >>> 6 & size - 1;
        repeated[at] |= seen[at] & 1L << document;
        seen[at] |= 1L << document;
      }
    }
  }

  private void score(int number, PartSearch.Hits hits) {
    Postings word = words.get(number);
    double least = hits.least();
    boolean onceSuffices = word.score.of(1, 0) >= least;
    for (int i = 0; i < word.count; i++) {
      int document = word.documents[i];
      boolean alone = (repeated[document >>> 6 & repeated.length - 1] & 1L << document) == 0;
      if (onceSuffices || !alone || word.frequencies[i] > 1) {
        double score =
            word.score.of(word.frequencies[i], lengths[document] & 0xFF)
                + (alone ? 0 : others(number, document));
        if (score >= least) {
          hits.add(document, score);
          least = hits.least();
        }
      }
    }
  }

  /** What the later words add to a score; NaN if an earlier one has scored the document. */
  private double others(int number, int document) {
    double sum = 0;
    for (int other = 0; other < words.size(); other++) {
      Postings word = words.get(other);
      int at = other == number ? -1 : Arrays.binarySearch(word.documents, 0, word.count, document);
      if (at >= 0) {
        if (other < number) {
          return Double.NaN;
        }
        sum += word.score.of(word.frequencies[at], lengths[document] & 0xFF);
      }
    }
    return sum;
  }
}
