package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Puts a query to single texts, with the scores that an index gives them. Thread-safe.
 *
 * <p>It is what a search means: {@link io.phenixdb.storage.index.text.postings.TextIndex} finds the
 * same texts without reading them.
 */
public final class TextScorer {
  private final TextQuery query;
  private final TextAnalyzer analyzer;
  private final QueryWeights weights;
  private final List<String> prefixes = new ArrayList<>();

  /** A scorer with the weights of the query's words. */
  public TextScorer(TextQuery query, TextAnalyzer analyzer, QueryWeights weights) {
    this.query = query;
    this.analyzer = analyzer;
    this.weights = weights;
    addPrefixes(query, prefixes);
  }

  /** What splits the texts into words. */
  public TextAnalyzer analyzer() {
    return analyzer;
  }

  /** Adds how words may begin that a query looks for. */
  static void addPrefixes(TextQuery part, List<String> prefixes) {
    switch (part) {
      case TextQuery.Prefix prefix -> prefixes.add(prefix.start());
      case TextQuery.Word word -> {}
      case TextQuery.Variants variants -> {}
      case TextQuery.Phrase phrase -> {}
      case TextQuery.Every every -> {}
      case TextQuery.Clauses clauses -> {
        clauses.must().forEach(each -> addPrefixes(each, prefixes));
        clauses.should().forEach(each -> addPrefixes(each, prefixes));
        clauses.mustNot().forEach(each -> addPrefixes(each, prefixes));
      }
    }
  }

  /** Words of the query in a row's texts, and how many words these have. */
  private final class Found {
    final Map<String, int[]> positions = new HashMap<>();
    final Map<String, Integer> counts = new HashMap<>();
    final boolean[] starts = new boolean[prefixes.size()];
    final Map<TextQuery.Variants, Integer> variants = new HashMap<>();

    int lengthCode;

    void add(String word, int position) {
      for (int i = 0; i < starts.length; i++) {
        starts[i] |= word.startsWith(prefixes.get(i));
      }
      weights
          .variants()
          .forEach((alike, weighted) -> {
            if (weighted.spellings().has(word)) {
              variants.merge(alike, 1, Integer::sum);
            }
          });
      if (weights.has(word)) {
        int count = counts.merge(word, 1, Integer::sum);
        int[] known = positions.computeIfAbsent(word, first -> new int[4]);
        if (count > known.length) {
          known = Arrays.copyOf(known, 2 * known.length);
          positions.put(word, known);
        }
        known[count - 1] = position;
      }
    }
  }

  /** Whether a row's texts match; never when all are NULL. */
  public boolean matches(@Nullable String... texts) {
    Found found = found(texts);
    return found != null && matches(query, found);
  }

  /**
   * The score of a row's texts; 0 when they do not match.
   *
   * @param texts values of the indexed columns
   */
  public double score(@Nullable String... texts) {
    Found found = found(texts);
    return found != null && matches(query, found) ? add(0, query, found) : 0;
  }

  private @Nullable Found found(@Nullable String... texts) {
    return Arrays.stream(texts).allMatch(text -> text == null)
        ? null
        : found(consumer -> analyzer.analyze(texts, consumer));
  }

  /**
   * What the query looks for among some words.
   *
   * @param words gives them to a consumer and returns how many there are
   */
  private Found found(ToIntFunction<WordConsumer> words) {
    Found found = new Found();
    found.lengthCode =
        Bm25.lengthCode(
            words.applyAsInt((word, position, start, end) -> found.add(word, position)));
    return found;
  }

  private boolean matches(TextQuery part, Found found) {
    return switch (part) {
      case TextQuery.Word word -> found.counts.containsKey(word.word());
      case TextQuery.Prefix prefix -> found.starts[prefixes.indexOf(prefix.start())];
      case TextQuery.Phrase phrase -> hasPhrase(phrase, found);
      case TextQuery.Variants variants -> found.variants.containsKey(variants);
      case TextQuery.Every every -> true;
      case TextQuery.Clauses clauses ->
          clauses.must().stream().allMatch(each -> matches(each, found))
              && clauses.mustNot().stream().noneMatch(each -> matches(each, found))
              && (!clauses.must().isEmpty()
                  || clauses.should().stream().anyMatch(each -> matches(each, found)));
    };
  }

  private static boolean hasPhrase(TextQuery.Phrase phrase, Found found) {
    int words = phrase.words().size();
    int[][] positions = new int[words][];
    int[] counts = new int[words];
    for (int i = 0; i < words; i++) {
      int[] known = found.positions.get(phrase.words().get(i));
      if (known == null) {
        return false;
      }
      positions[i] = known;
      counts[i] = found.counts.getOrDefault(phrase.words().get(i), 0);
    }
    return Phrases.match(positions, counts, phrase.offsets());
  }

  private double add(double sum, TextQuery part, Found found) {
    return switch (part) {
      case TextQuery.Word word -> sum + score(word.word(), found);
      case TextQuery.Prefix prefix -> matches(part, found) ? sum + TextQuery.PREFIX_SCORE : sum;
      case TextQuery.Phrase phrase -> {
        double words = 0;
        if (hasPhrase(phrase, found)) {
          for (String word : phrase.words()) {
            words += score(word, found);
          }
        }
        yield sum + words;
      }
      case TextQuery.Variants variants ->
          sum + score(weights.of(variants).weight(), found.variants.get(variants), found);
      case TextQuery.Every every -> sum;
      case TextQuery.Clauses clauses -> {
        double all = sum;
        for (TextQuery each : clauses.must()) {
          all = add(all, each, found);
        }
        for (TextQuery each : clauses.should()) {
          all = add(all, each, found);
        }
        yield all;
      }
    };
  }

  private double score(String word, Found found) {
    return score(weights.of(word), found.counts.get(word), found);
  }

  private double score(double weight, @Nullable Integer count, Found found) {
    return count == null ? 0 : weights.bm25().score(weight, count, found.lengthCode);
  }
}
