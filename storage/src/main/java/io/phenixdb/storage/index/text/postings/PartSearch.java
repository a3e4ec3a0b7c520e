package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.Bm25;
import io.phenixdb.storage.index.text.QueryWeights;
import io.phenixdb.storage.index.text.TextQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Puts a query to one part: window by window of {@link #WINDOW} documents the posting list of each
 * word adds to the scores of its documents, and sets of bits say which match. Made under the
 * index's lock, run without it. Confined to one thread.
 */
final class PartSearch {
  /** Documents at a time: their scores stay in the processor's cache. */
  private static final int WINDOW = 1 << 12;

  private final int documents;
  private final byte[] lengths;
  private final PartView part;
  private final RowRuns rows;
  private final Bm25 bm25;
  private final Matcher matcher;
  private final double[] scores;

  /** Sets the bits of the documents that match, and adds to {@link #scores}. */
  private interface Matcher {
    /**
     * Continues from where the last window ended.
     *
     * @param from first document of the window
     * @param to the one behind its last
     * @param matches a bit a document of the window
     */
    void match(int from, int to, long[] matches);
  }

  /** Takes what was found. */
  interface Hits {
    /** Documents with a smaller score need not be added. */
    double least();

    void add(int document, double score);
  }

  PartSearch(PartView part, TextQuery query, QueryWeights weights) {
    this.part = part;
    this.rows = part.rows();
    this.documents = part.documents();
    this.lengths = part.lengths();
    this.bm25 = weights.bm25();
    this.scores = new double[Math.min(WINDOW, documents)];
    this.matcher = matcher(query, weights, true);
  }

  /** The rows of the documents. */
  RowRuns rows() {
    return rows;
  }

  /** Finds all documents that match, ascending. */
  void run(Hits hits) {
    long[] matches = new long[words(scores.length)];
    double least = hits.least();
    for (int from = 0; from < documents; from += WINDOW) {
      int to = Math.min(documents, from + WINDOW);
      matcher.match(from, to, matches);
      for (int word = 0; word < matches.length; word++) {
        for (long rest = matches[word]; rest != 0; rest &= rest - 1) {
          int place = (word << 6) + Long.numberOfTrailingZeros(rest);
          if (scores[place] >= least) {
            hits.add(from + place, scores[place]);
            least = hits.least();
          }
        }
      }
      Arrays.fill(matches, 0);
      Arrays.fill(scores, 0);
    }
  }

  private static int words(int bits) {
    return (bits + 63) >>> 6;
  }

  private Matcher matcher(TextQuery query, QueryWeights weights, boolean scored) {
    return switch (query) {
      case TextQuery.Word word ->
          word(part.find(word.word(), false), scored ? weights.of(word.word()) : 0);
      case TextQuery.Prefix prefix ->
          prefix(part.startingWith(prefix.start(), false, false), scored);
      case TextQuery.Completion completion -> completion(completion, scored);
      case TextQuery.Phrase phrase -> phrase(phrase, weights, scored);
      case TextQuery.Variants variants -> variants(weights.of(variants), scored);
      case TextQuery.Every every -> this::every;
      case TextQuery.Clauses clauses -> clauses(clauses, weights, scored);
    };
  }

  private static final Matcher NONE = (from, to, matches) -> {};

  private Matcher word(@Nullable WordPostings postings, double weight) {
    if (postings == null) {
      return NONE;
    }
    PostingCursor cursor = new PostingCursor(postings);
    cursor.next();
    WordScore score = new WordScore(bm25, weight, postings.count());
    return (from, to, matches) -> {
      for (int at = cursor.document(); at < to; at = cursor.next()) {
        int place = at - from;
        matches[place >>> 6] |= 1L << place;
        if (weight > 0) {
          scores[place] += score.of(cursor.frequency(), lengths[at] & 0xFF);
        }
      }
    };
  }

  private Matcher variants(QueryWeights.Weighted variants, boolean scored) {
    List<PostingCursor> words =
        part.spelt(variants.spellings()).stream().map(PostingCursor::new).toList();
    words.forEach(PostingCursor::next);
    WordScore score = new WordScore(bm25, variants.weight(), documents);
    int[] frequencies = new int[scores.length];
    long[] found = new long[words(scores.length)];
    return (from, to, matches) -> {
      for (PostingCursor word : words) {
        for (int at = word.document(); at < to; at = word.next()) {
          int place = at - from;
          found[place >>> 6] |= 1L << place;
          frequencies[place] += word.frequency();
        }
      }
      for (int word = 0; word < found.length; word++) {
        matches[word] |= found[word];
        for (; found[word] != 0; found[word] &= found[word] - 1) {
          int place = (word << 6) + Long.numberOfTrailingZeros(found[word]);
          scores[place] += scored ? score.of(frequencies[place], lengths[from + place] & 0xFF) : 0;
          frequencies[place] = 0;
        }
      }
    };
  }

  private Matcher prefix(List<WordPostings> postings, boolean scored) {
    List<Matcher> words = postings.stream().map(each -> word(each, 0)).toList();
    long[] found = new long[words(scores.length)];
    return (from, to, matches) -> {
      Arrays.fill(found, 0);
      words.forEach(word -> word.match(from, to, found));
      for (int word = 0; word < found.length; word++) {
        matches[word] |= found[word];
        for (long rest = scored ? found[word] : 0; rest != 0; rest &= rest - 1) {
          scores[(word << 6) + Long.numberOfTrailingZeros(rest)] += TextQuery.PREFIX_SCORE;
        }
      }
    };
  }

  private Matcher completion(TextQuery.Completion completion, boolean scored) {
    boolean isPhrase = !completion.words().isEmpty();
    List<PostingCursor> cursors = new ArrayList<>();
    for (String word : completion.words()) {
      if (!(part.find(word, true) instanceof WordPostings postings)) {
        return NONE;
      }
      cursors.add(new PostingCursor(postings));
    }
    List<WordPostings> last =
        new ArrayList<>(part.startingWith(completion.start(), true, isPhrase));
    for (String stem : completion.stems()) {
      if (part.find(stem, isPhrase) instanceof WordPostings postings) {
        last.add(postings);
      }
    }
    if (!isPhrase) {
      return prefix(last, scored);
    }
    cursors.add(new PostingCursor(WordPostings.union(last)));
    PhraseCursor found = new PhraseCursor(cursors, completion.offsets());
    found.next();
    return (from, to, matches) -> {
      for (int at = found.document(); at < to; at = found.next()) {
        matches[at - from >>> 6] |= 1L << at - from;
        scores[at - from] += scored ? TextQuery.PREFIX_SCORE : 0;
      }
    };
  }

  private Matcher phrase(TextQuery.Phrase phrase, QueryWeights weights, boolean scored) {
    List<PostingCursor> cursors = new ArrayList<>();
    double[] wordWeights = new double[phrase.words().size()];
    for (String word : phrase.words()) {
      WordPostings postings = part.find(word, true);
      if (postings == null) {
        return NONE;
      }
      wordWeights[cursors.size()] = weights.of(word);
      cursors.add(new PostingCursor(postings));
    }
    PhraseCursor found = new PhraseCursor(cursors, phrase.offsets());
    found.next();
    return (from, to, matches) -> {
      for (int at = found.document(); at < to; at = found.next()) {
        int place = at - from;
        matches[place >>> 6] |= 1L << place;
        double sum = 0;
        for (int word = 0; scored && word < wordWeights.length; word++) {
          int frequency = cursors.get(word).frequency();
          sum += bm25.score(wordWeights[word], frequency, lengths[at] & 0xFF);
        }
        scores[place] += sum;
      }
    };
  }

  private void every(int from, int to, long[] matches) {
    for (int at = from; at < to; at++) {
      if ((lengths[at] & 0xFF) != PartView.NO_TEXT) {
        matches[at - from >>> 6] |= 1L << at - from;
      }
    }
  }

  private Matcher clauses(TextQuery.Clauses clauses, QueryWeights weights, boolean scored) {
    List<Matcher> must =
        clauses.must().stream().map(each -> matcher(each, weights, scored)).toList();
    List<Matcher> should =
        clauses.should().stream().map(each -> matcher(each, weights, scored)).toList();
    List<Matcher> mustNot =
        clauses.mustNot().stream().map(each -> matcher(each, weights, false)).toList();
    if (must.isEmpty() && mustNot.isEmpty()) {
      return (from, to, matches) -> should.forEach(each -> each.match(from, to, matches));
    }
    long[] all = new long[words(scores.length)];
    long[] one = new long[all.length];
    return (from, to, matches) -> {
      Arrays.fill(all, must.isEmpty() ? 0 : -1);
      for (Matcher each : must) {
        Arrays.fill(one, 0);
        each.match(from, to, one);
        for (int word = 0; word < all.length; word++) {
          all[word] &= one[word];
        }
      }
      Arrays.fill(one, 0);
      should.forEach(each -> each.match(from, to, one));
      for (int word = 0; must.isEmpty() && word < all.length; word++) {
        all[word] = one[word];
      }
      Arrays.fill(one, 0);
      mustNot.forEach(each -> each.match(from, to, one));
      for (int word = 0; word < all.length; word++) {
        matches[word] |= all[word] & ~one[word];
      }
    };
  }
}
