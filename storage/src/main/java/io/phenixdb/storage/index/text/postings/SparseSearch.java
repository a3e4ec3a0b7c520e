package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.Bm25;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Scores the documents of a part for words that few of them have, one word at a time and the rarest
 * first. Nearly all such documents have only one of the words, and a hashed bitmap tells them from
 * the others. So the lists need not be merged. For one query, whose parts share its arrays.
 */
final class SparseSearch {

  private final Postings[] words;
  private byte[] lengths = {};

  /** Has the bits of all documents in the lists so far, and of a few others. */
  private long[] seen = new long[1];

  private static final class Postings {
    final int number;
    final WordScore score;
    int[] documents = {};
    int[] frequencies = {};
    int count;

    /** The largest length code at which one occurrence may score enough; -1 if there is none. */
    int maxLength = Bm25.MOST_CODE;

    Postings(int number, WordScore score) {
      this.number = number;
      this.score = score;
    }

    /** Lowers {@link #maxLength}. The least score never falls during a query. */
    void require(double least) {
      if (maxLength >= 0 && score.of(1, maxLength) < least) {
        maxLength = -1;
        while (score.of(1, maxLength + 1) >= least) {
          maxLength++;
        }
      }
    }

    void read(@Nullable Term term) {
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
            .toArray(Postings[]::new);
  }

  /** Adds all documents whose scores suffice. */
  void run(IndexSegment part, @Nullable Term[] terms, PartSearch.Hits hits) {
    lengths = part.lengths();
    int marked = 0;
    for (int i = 0; i < words.length; i++) {
      words[i].read(terms[words[i].number]);
      marked += i < words.length - 1 ? words[i].count : 0;
    }
    int size = 2 * Integer.highestOneBit(Math.min(lengths.length / Long.SIZE, 4 * marked));
    if (size > seen.length) {
      seen = new long[size];
    } else {
      Arrays.fill(seen, 0);
    }
    for (int i = 0; i < words.length; i++) {
      if (i > 0) {
        mark(words[i - 1]);
      }
      score(i, hits);
    }
  }

  private void mark(Postings word) {
    for (int i = 0; i < word.count; i++) {
      seen[word.documents[i] >>> 6 & seen.length - 1] |= 1L << word.documents[i];
    }
  }

  /** Scores the documents whose last list is that of a word. */
  private void score(int number, PartSearch.Hits hits) {
    Postings word = words[number];
    double least = hits.least();
    word.require(least);
    for (int i = nextCandidate(word, 0); i < word.count; i = nextCandidate(word, i + 1)) {
      int document = word.documents[i];
      double score =
          word.score.of(word.frequencies[i], lengths[document] & 0xFF)
              + (isSeen(document) ? sum(0, number, document) : 0);
      if (score >= least && sum(number + 1, words.length, document) == 0) {
        hits.add(document, score);
        least = hits.least();
        word.require(least);
      }
    }
  }

  /** The first position from one on whose document may score enough, or the end of the list. */
  private int nextCandidate(Postings word, int from) {
    for (int i = from; i < word.count; i++) {
      int document = word.documents[i];
      if (isSeen(document)
          || word.frequencies[i] > 1
          || (word.maxLength >= 0 && (lengths[document] & 0xFF) <= word.maxLength)) {
        return i;
      }
    }
    return word.count;
  }

  private boolean isSeen(int document) {
    return (seen[document >>> 6 & seen.length - 1] & 1L << document) != 0;
  }

  /** What some of the words add to the score of a document; 0 only if it has none of them. */
  private double sum(int from, int to, int document) {
    double sum = 0;
    for (int i = from; i < to; i++) {
      Postings word = words[i];
      int at = Arrays.binarySearch(word.documents, 0, word.count, document);
      sum += at < 0 ? 0 : word.score.of(word.frequencies[at], lengths[document] & 0xFF);
    }
    return sum;
  }
}
