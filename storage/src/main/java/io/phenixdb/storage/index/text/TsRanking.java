package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * PostgreSQL's two measures of how well the words of a text fit a query. Neither uses document
 * frequencies.
 *
 * @param weights what the classes D, C, B and A count, each from 0 to 1
 * @param normalization a sum of flags that divide the rank: 1 by the logarithm of the text's
 *     length, 2 by its length, 4 by the mean distance of covers, 8 by its distinct words, 16 by
 *     their logarithm, 32 by the rank plus one
 * @param cancellation throws when the statement is cancelled
 */
public record TsRanking(List<Double> weights, int normalization, Runnable cancellation) {
  /** The weights of D, C, B and A unless others are given. */
  public static final List<Double> DEFAULT_WEIGHTS = List.of(0.1, 0.2, 0.4, 1.0);

  /** The sum of 1/n² over all n, which is the most that the occurrences of a word add up to. */
  private static final double SERIES_LIMIT = Math.PI * Math.PI / 6;

  /** Words farther apart than this add nothing to the proximity. */
  private static final int MAX_PROXIMITY = 100;

  /** The ranks of a conjunction without any pair of its words, and with distant pairs only. */
  private static final double NO_PAIR = 1e-20;

  private static final double DISTANT_PAIR = 1e-16;

  /** An occurrence of one of the query's words. */
  private record Occurrence(int position, String word, char weightClass) {}

  /** Copies the list. */
  public TsRanking {
    weights = List.copyOf(weights);
  }

  /**
   * {@code ts_rank}: by the proximity of the words for AND and phrases, else by their frequency.
   */
  public double rank(TsQuery query, WordList words) {
    List<TsQuery.Lexeme> lexemes =
        query.lexemes().stream()
            .map(each -> new TsQuery.Lexeme(each.word(), each.prefix(), ""))
            .distinct()
            .toList();
    if (lexemes.isEmpty() || words.size() == 0) {
      return 0;
    }
    boolean conjunction = query instanceof TsQuery.And || query instanceof TsQuery.Follows;
    double rank =
        conjunction && lexemes.size() > 1 ? proximity(lexemes, words) : frequency(lexemes, words);
    return normalized(has(1) ? rank / log2(words.length() + 1) : rank, words);
  }

  /** The n-th occurrence of a word counts 1/n² of its weight, except for the heaviest one. */
  private double frequency(List<TsQuery.Lexeme> lexemes, WordList words) {
    double rank = 0;
    for (TsQuery.Lexeme lexeme : lexemes) {
      for (Map<Integer, Character> places : words.find(lexeme.word(), lexeme.prefix()).values()) {
        List<Character> classes = places.isEmpty() ? List.of('D') : List.copyOf(places.values());
        List<Double> counted = classes.stream().map(this::weight).toList();
        int heaviest = counted.indexOf(Collections.max(counted));
        for (int i = 0; i < counted.size(); i++) {
          rank += i == heaviest ? counted.get(i) : counted.get(i) / ((i + 1.0) * (i + 1.0));
        }
      }
    }
    return rank / SERIES_LIMIT / lexemes.size();
  }

  /** Each pair of occurrences of two words is an independent chance that the text fits. */
  private double proximity(List<TsQuery.Lexeme> lexemes, WordList words) {
    double miss = 1;
    int found = 0;
    NavigableMap<Integer, Character> earlier = new TreeMap<>();
    for (TsQuery.Lexeme lexeme : lexemes) {
      Map<Integer, Character> own = new HashMap<>();
      Collection<SortedMap<Integer, Character>> matches =
          words.find(lexeme.word(), lexeme.prefix()).values();
      matches.forEach(own::putAll);
      found += matches.isEmpty() ? 0 : 1;
      for (Map.Entry<Integer, Character> place : own.entrySet()) {
        cancellation.run();
        int at = place.getKey();
        for (Map.Entry<Integer, Character> near :
            earlier.subMap(at - MAX_PROXIMITY, at + MAX_PROXIMITY + 1).entrySet()) {
          miss *=
              1
                  - Math.sqrt(
                      weight(place.getValue())
                          * weight(near.getValue())
                          * closeness(Math.abs(at - near.getKey())));
        }
      }
      earlier.putAll(own);
    }
    return Math.max(1 - miss, found > 1 ? DISTANT_PAIR : NO_PAIR);
  }

  private static double closeness(int distance) {
    return distance == 0 ? 0 : 1 / (1.005 + 0.05 * Math.exp(distance / 1.5 - 2));
  }

  /**
   * {@code ts_rank_cd}: the cover density of Clarke, Cormack and Tudhope (2000). A cover is a
   * shortest stretch of the text that matches. It counts the harmonic mean of its words' weights,
   * divided by one more than the number of other words in it.
   */
  public double coverDensity(TsQuery query, WordList words) {
    List<Occurrence> all = occurrences(query, words);
    double rank = 0;
    List<Double> centers = new ArrayList<>();
    int from = 0;
    for (int last = reach(query, all, 0, 1); last >= 0; last = reach(query, all, from, 1)) {
      int first = Math.max(from, reach(query, all, last, -1));
      List<Occurrence> cover = all.subList(first, last + 1);
      double inverses = cover.stream().mapToDouble(each -> 1 / weight(each.weightClass())).sum();
      int noise = cover.getLast().position() - cover.getFirst().position() - (last - first);
      rank += cover.size() / inverses / (1 + (noise < 0 ? Math.floorDiv(last - first, 2) : noise));
      centers.add((cover.getFirst().position() + cover.getLast().position()) / 2.0);
      from = first + 1;
    }
    double nearness = 0;
    for (int i = 1; i < centers.size(); i++) {
      nearness +=
          centers.get(i) > centers.get(i - 1) ? 1 / (centers.get(i) - centers.get(i - 1)) : 0;
    }
    rank *= has(4) && nearness > 0 ? nearness / centers.size() : 1;
    return rank == 0 ? 0 : normalized(has(1) ? rank / Math.log(words.length() + 1.0) : rank, words);
  }

  private static List<Occurrence> occurrences(TsQuery query, WordList words) {
    Set<Occurrence> all =
        new TreeSet<>(
            Comparator.comparingInt(Occurrence::position)
                .thenComparing(Occurrence::weightClass, Comparator.reverseOrder())
                .thenComparing(Occurrence::word));
    for (TsQuery.Lexeme lexeme : query.lexemes()) {
      words
          .find(lexeme.word(), lexeme.prefix())
          .forEach((word, places) ->
              places.entrySet().stream()
                  .filter(place -> lexeme.accepts(place.getValue()))
                  .forEach(
                      place -> all.add(new Occurrence(place.getKey(), word, place.getValue()))));
    }
    return List.copyOf(all);
  }

  /** The first index, going from one in a direction, up to which the occurrences match; or -1. */
  private int reach(TsQuery query, List<Occurrence> all, int from, int step) {
    WordList seen = WordList.of(List.of());
    for (int i = from; i >= 0 && i < all.size(); i += step) {
      cancellation.run();
      seen.add(all.get(i).word(), all.get(i).position(), all.get(i).weightClass());
      if (TsMatcher.matches(query, seen)) {
        return i;
      }
    }
    return -1;
  }

  private double normalized(double rank, WordList words) {
    double result = rank;
    result /= has(2) ? words.length() : 1;
    result /= has(8) ? words.size() : 1;
    result /= has(16) ? log2(words.size() + 1) : 1;
    return has(32) ? result / (result + 1) : result;
  }

  private boolean has(int flag) {
    return (normalization & flag) != 0;
  }

  private double weight(char weightClass) {
    return weights.get('D' - weightClass);
  }

  private static double log2(int value) {
    return Math.log(value) / Math.log(2);
  }
}
