package io.phenixdb.storage.index.text;

import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;

/**
 * The term weights of a query in a corpus. The same weights always give the same scores. Immutable.
 */
public final class QueryWeights {
  private final Map<String, Double> weights = new HashMap<>();
  private final Map<TextQuery.Variants, Weighted> variants = new LinkedHashMap<>();
  private final double averageLength;
  private final Bm25 bm25;
  private long postings;
  private boolean postingsAreKnown;

  /** How many texts have words. */
  @FunctionalInterface
  public interface Counts {
    @MethodId(-1575968334)
    long textsWith(String word);

    /** The sum over all words that count: a text with two of them may be counted twice. */
    @MethodId(-1317682282)
    default long textsWith(Spellings spellings) {
      return 0;
    }

    /** The counts of some words that are known, and a source of all others. */
    static Counts known(Map<String, Long> known, Supplier<Counts> others) {
      return new Counts() {
        @Override
        public long textsWith(String word) {
          return known.get(word) instanceof Long count ? count : others.get().textsWith(word);
        }

        @Override
        public long textsWith(Spellings spellings) {
          return others.get().textsWith(spellings);
        }
      };
    }
  }

  /** Words that count as one, and what they count. */
  public record Weighted(Spellings spellings, double weight) {}

  /** The weights as plain values, for another node. */
  public record Values(Map<String, Double> words, List<Weighted> variants, double averageLength) {}

  /** The weights that {@link #values} has returned. */
  public QueryWeights(Values values) {
    this.averageLength = values.averageLength();
    this.bm25 = new Bm25(averageLength);
    weights.putAll(values.words());
    values.variants().forEach(each -> variants.put(each.spellings().variants(), each));
  }

  private QueryWeights(
      TextQuery query, Counts counts, LongToDoubleFunction weight, double averageLength) {
    this(new Values(Map.of(), List.of(), averageLength));
    postingsAreKnown = true;
    collect(query, counts, weight);
  }

  /**
   * The weights among some texts.
   *
   * @param texts how many there are
   * @param words how many they have in all
   */
  public static QueryWeights of(TextQuery query, long texts, long words, Counts counts) {
    return new QueryWeights(
        query,
        counts,
        withWord -> Bm25.weight(texts, withWord),
        texts == 0 ? 0 : (double) words / texts);
  }

  /**
   * Weights that do not depend on other texts: each word counts the same, and so does each length.
   */
  public static QueryWeights plain(TextQuery query) {
    return new QueryWeights(query, word -> 0, withWord -> 1, Double.POSITIVE_INFINITY);
  }

  private void collect(TextQuery query, Counts counts, LongToDoubleFunction weight) {
    postingsAreKnown &=
        query instanceof TextQuery.Word
            || query instanceof TextQuery.Phrase
            || query instanceof TextQuery.Clauses;
    switch (query) {
      case TextQuery.Word word ->
          weights.computeIfAbsent(
              word.word(),
              its -> {
                long texts = counts.textsWith(its);
                postings += texts;
                return weight.applyAsDouble(texts);
              });
      case TextQuery.Phrase phrase ->
          phrase.words().forEach(word -> collect(new TextQuery.Word(word), counts, weight));
      case TextQuery.Variants alike ->
          variants.computeIfAbsent(
              alike,
              its -> {
                Spellings spellings = new Spellings(its);
                return new Weighted(spellings, weight.applyAsDouble(counts.textsWith(spellings)));
              });
      case TextQuery.Completion completion ->
          completion.words().forEach(word -> collect(new TextQuery.Word(word), counts, weight));
      case TextQuery.Prefix prefix -> {}
      case TextQuery.Every every -> {}
      case TextQuery.Clauses clauses -> {
        clauses.must().forEach(part -> collect(part, counts, weight));
        clauses.should().forEach(part -> collect(part, counts, weight));
        clauses.mustNot().forEach(part -> collect(part, counts, weight));
      }
    }
  }

  /** These weights as plain values. */
  public Values values() {
    return new Values(new TreeMap<>(weights), List.copyOf(variants.values()), averageLength);
  }

  /**
   * Whether a search is known to read at most so many postings. Only the node that has counted the
   * words can tell.
   */
  public boolean readsAtMost(long most) {
    return postingsAreKnown && postings <= most;
  }

  /** The words of a query whose counts its weights need. */
  public static List<String> wordsOf(TextQuery query) {
    return List.copyOf(plain(query).weights.keySet());
  }

  /** Whether a word is one of the query's. */
  boolean has(String word) {
    return weights.containsKey(word);
  }

  /** What a word of the query counts. */
  public double of(String word) {
    return weights.getOrDefault(word, 0.0);
  }

  /** What variants of the query count. */
  public Weighted of(TextQuery.Variants alike) {
    return Objects.requireNonNull(variants.get(alike));
  }

  /** All variants of the query. */
  Map<TextQuery.Variants, Weighted> variants() {
    return variants;
  }

  /** The scores of texts for a word. */
  public Bm25 bm25() {
    return bm25;
  }
}
