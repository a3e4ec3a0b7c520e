package io.phenixdb.storage.index.text;

import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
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
  private final List<String> prefixes;
  private final List<TextQuery.Completion> completions;

  /** A scorer with the weights of the query's words. */
  public TextScorer(TextQuery query, TextAnalyzer analyzer, QueryWeights weights) {
    this.query = query;
    this.analyzer = analyzer;
    this.weights = weights;
    this.prefixes = prefixes(query);
    this.completions =
        leaves(query)
            .filter(TextQuery.Completion.class::isInstance)
            .map(TextQuery.Completion.class::cast)
            .distinct()
            .toList();
  }

  /** What splits the texts into words. */
  public TextAnalyzer analyzer() {
    return analyzer;
  }

  /** How the stems may begin that a query looks for. */
  static List<String> prefixes(TextQuery query) {
    return leaves(query)
        .flatMap(leaf ->
            leaf instanceof TextQuery.Prefix(String start) ? Stream.of(start) : Stream.empty())
        .toList();
  }

  private static Stream<TextQuery> leaves(TextQuery part) {
    return part instanceof TextQuery.Clauses clauses
        ? Stream.of(clauses.must(), clauses.should(), clauses.mustNot())
            .flatMap(List::stream)
            .flatMap(TextScorer::leaves)
        : Stream.of(part);
  }

  /** Words of the query in a row's texts, and how many words these have. */
  private final class Found {
    final Map<String, int[]> positions = new HashMap<>();
    final Map<String, Integer> counts = new HashMap<>();
    final boolean[] starts = new boolean[prefixes.size()];
    final Map<TextQuery.Variants, Integer> variants = new HashMap<>();

    /** The positions of the terms that count as the last word of each completion. */
    final Map<TextQuery.Completion, List<Integer>> lastWords = new HashMap<>();

    int lengthCode;

    void add(String word, int position) {
      for (int i = 0; i < starts.length; i++) {
        starts[i] |= word.startsWith(prefixes.get(i)) && !MarkedTerms.isUnstemmed(word);
      }
      for (TextQuery.Completion completion : completions) {
        if (completion.endsWith(word)) {
          lastWords.computeIfAbsent(completion, _ -> new ArrayList<>()).add(position);
        }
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
      case TextQuery.Phrase phrase -> hasPhrase(phrase.words(), List.of(), phrase.offsets(), found);
      case TextQuery.Completion completion ->
          found.lastWords.get(completion) instanceof List<Integer> last
              && hasPhrase(completion.words(), last, completion.offsets(), found);
      case TextQuery.Variants variants -> found.variants.containsKey(variants);
      case TextQuery.Every every -> true;
      case TextQuery.Clauses clauses ->
          clauses.must().stream().allMatch(each -> matches(each, found))
              && clauses.mustNot().stream().noneMatch(each -> matches(each, found))
              && (!clauses.must().isEmpty()
                  || clauses.should().stream().anyMatch(each -> matches(each, found)));
    };
  }

  /** {@code last} has the positions of one more word, if there is an offset for it. */
  private static boolean hasPhrase(
      List<String> words, List<Integer> last, List<Integer> offsets, Found found) {
    int[][] positions = new int[offsets.size()][];
    int[] counts = new int[offsets.size()];
    for (int i = 0; i < words.size(); i++) {
      int[] known = found.positions.get(words.get(i));
      if (known == null) {
        return false;
      }
      positions[i] = known;
      counts[i] = found.counts.getOrDefault(words.get(i), 0);
    }
    if (words.size() < offsets.size()) {
      positions[words.size()] = last.stream().mapToInt(Integer::intValue).toArray();
      counts[words.size()] = last.size();
    }
    return Phrases.match(positions, counts, offsets);
  }

  private double add(double sum, TextQuery part, Found found) {
    return switch (part) {
      case TextQuery.Word word -> sum + score(word.word(), found);
      case TextQuery.Prefix _, TextQuery.Completion _ ->
          matches(part, found) ? sum + TextQuery.PREFIX_SCORE : sum;
      case TextQuery.Phrase phrase -> {
        double words = 0;
        if (matches(phrase, found)) {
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
