package io.phenixdb.storage.index.text;

import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;

/**
 * A parsed full-text query. The score of a text that matches is the sum over the words and phrases
 * in it that the query has outside of {@link Clauses#mustNot}.
 */
public sealed interface TextQuery {
  /** Matches no text. */
  TextQuery NOTHING = new Clauses(List.of(), List.of(), List.of());

  /** Texts with a word, as it is indexed. */
  @WireName("Word")
  record Word(String word) implements TextQuery {}

  /** Texts with a stem that starts so; worth {@link #PREFIX_SCORE}, whichever it is. */
  @WireName("Prefix")
  record Prefix(String start) implements TextQuery {}

  /**
   * Texts with a phrase whose last word is incomplete; worth {@link #PREFIX_SCORE}.
   *
   * @param words those before the last one, if any
   * @param offsets of the words and then of the last one, from the first one
   * @param start of the last word, stemmed or not
   * @param stems that count as the last word although they do not start so
   */
  @WireName("Completion")
  record Completion(List<String> words, List<Integer> offsets, String start, List<String> stems)
      implements TextQuery {
    public Completion {
      words = List.copyOf(words);
      offsets = List.copyOf(offsets);
      stems = List.copyOf(stems);
    }

    /** Whether a term counts as the last word. */
    boolean endsWith(String term) {
      return term.startsWith(start) || stems.contains(term);
    }
  }

  /** What a text gets for a {@link Prefix} or a {@link Completion}. */
  double PREFIX_SCORE = 1;

  /**
   * Texts with words one after the other; worth as much as its words.
   *
   * @param words at least two
   * @param offsets of the words from the first one, ascending
   */
  @WireName("Phrase")
  record Phrase(List<String> words, List<Integer> offsets) implements TextQuery {
    public Phrase {
      words = List.copyOf(words);
      offsets = List.copyOf(offsets);
    }
  }

  /**
   * Texts with a word that is one of some, or differs from one by this many typing errors at most:
   * a letter too many, too few or wrong, or two in the wrong order. All count as one word.
   *
   * @param edits 0 to 2
   */
  @WireName("Variants")
  record Variants(List<String> words, int edits) implements TextQuery {
    public Variants {
      words = List.copyOf(words);
    }
  }

  /** Every text. */
  @WireName("Every")
  record Every() implements TextQuery {}

  /**
   * Texts that match all of some queries, none of others and, where nothing must match, at least
   * one of those that may.
   */
  @WireName("Clauses")
  record Clauses(List<TextQuery> must, List<TextQuery> should, List<TextQuery> mustNot)
      implements TextQuery {
    public Clauses {
      must = List.copyOf(must);
      should = List.copyOf(should);
      mustNot = List.copyOf(mustNot);
    }
  }

  /** Texts that match any of some queries. */
  static TextQuery any(List<TextQuery> queries) {
    return queries.size() == 1 ? queries.get(0) : new Clauses(List.of(), queries, List.of());
  }

  /** Texts that match all of some queries. */
  static TextQuery all(List<TextQuery> queries) {
    return queries.size() == 1 ? queries.get(0) : new Clauses(queries, List.of(), List.of());
  }
}
