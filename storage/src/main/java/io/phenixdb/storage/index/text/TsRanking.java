package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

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

  /** What a pair of words counts, by their distance. */
  private static final double[] CLOSENESS =
      IntStream.rangeClosed(0, MAX_PROXIMITY).mapToDouble(TsRanking::closeness).toArray();

  /** An occurrence of one of the query's words. */
  private record Occurrence(int position, String word, char weightClass)
      implements Comparable<Occurrence> {
    @Override
    public int compareTo(Occurrence other) {
      int order =
          position != other.position ? position - other.position : other.weightClass - weightClass;
      return order != 0 ? order : word.compareTo(other.word);
    }
  }

  /** Copies the list. */
  public TsRanking {
    weights = List.copyOf(weights);
  }

  /**
   * {@code ts_rank}: by the proximity of the words for AND and phrases, else by their frequency.
   */
  public double rank(TsQuery query, Words words) {
    List<TsQuery.Lexeme> lexemes = distinct(query.lexemes());
    if (lexemes.isEmpty() || words.size() == 0) {
      return 0;
    }
    boolean conjunction = query instanceof TsQuery.And || query instanceof TsQuery.Follows;
    double rank =
        conjunction && lexemes.size() > 1 ? proximity(lexemes, words) : frequency(lexemes, words);
    return normalized(has(1) ? rank / log2(words.length() + 1) : rank, words);
  }

  /** The first of each word and of each prefix; weight classes do not tell them apart. */
  private static List<TsQuery.Lexeme> distinct(List<TsQuery.Lexeme> lexemes) {
    if (lexemes.size() == 1
        || (lexemes.size() == 2 && !lexemes.get(0).word().equals(lexemes.get(1).word()))) {
      return lexemes;
    }
    Set<TsQuery.Lexeme> distinct = new LinkedHashSet<>();
    lexemes.forEach(each -> distinct.add(new TsQuery.Lexeme(each.word(), each.prefix(), "")));
    return List.copyOf(distinct);
  }

  /** The n-th occurrence of a word counts 1/n² of its weight, except for the heaviest one. */
  private double frequency(List<TsQuery.Lexeme> lexemes, Words words) {
    double rank = 0;
    for (TsQuery.Lexeme lexeme : lexemes) {
      for (WordPlaces places : words.find(lexeme)) {
        int heaviest = 0;
        for (int i = 1; i < places.count(); i++) {
          heaviest = weight(places, i) > weight(places, heaviest) ? i : heaviest;
        }
        rank += places.count() == 0 ? weight(WordList.LEAST_CLASS) : 0;
        for (int i = 0; i < places.count(); i++) {
          rank += weight(places, i) / (i == heaviest ? 1 : (i + 1.0) * (i + 1.0));
        }
      }
    }
    return rank / SERIES_LIMIT / lexemes.size();
  }

  /** Each pair of occurrences of two words is an independent chance that the text fits. */
  private double proximity(List<TsQuery.Lexeme> lexemes, Words words) {
    double miss = 1;
    WordPlaces earlier = null;
    double least = NO_PAIR;
    for (TsQuery.Lexeme lexeme : lexemes) {
      List<WordPlaces> found = words.find(lexeme);
      WordPlaces own = found.isEmpty() ? null : WordPlaces.together(found);
      if (own != null && earlier != null) {
        miss *= chanceOfNoPair(own, earlier);
        earlier = earlier.overlaid(own);
        least = DISTANT_PAIR;
      } else if (own != null) {
        earlier = own;
      }
    }
    return Math.max(1 - miss, least);
  }

  private double chanceOfNoPair(WordPlaces own, WordPlaces earlier) {
    double miss = 1;
    int first = 0;
    for (int i = 0; i < own.count(); i++) {
      int at = own.position(i);
      while (first < earlier.count() && earlier.position(first) < at - MAX_PROXIMITY) {
        first++;
      }
      for (int k = first; k < earlier.count() && earlier.position(k) <= at + MAX_PROXIMITY; k++) {
        double closeness = CLOSENESS[Math.abs(at - earlier.position(k))];
        miss *= 1 - Math.sqrt(weight(own, i) * weight(earlier, k) * closeness);
      }
      cancellation.run();
    }
    return miss;
  }

  private static double closeness(int distance) {
    return distance == 0 ? 0 : 1 / (1.005 + 0.05 * Math.exp(distance / 1.5 - 2));
  }

  /**
   * {@code ts_rank_cd}: the cover density of Clarke, Cormack and Tudhope (2000). A cover is a
   * shortest stretch of the text that matches. It counts the harmonic mean of its words' weights,
   * divided by one more than the number of other words in it.
   */
  public double coverDensity(TsQuery query, Words words) {
    List<Occurrence> all = occurrences(query, words);
    double rank = 0;
    List<Double> centers = new ArrayList<>();
    int from = 0;
    for (int last = reach(query, all, 0, 1); last >= 0; last = reach(query, all, from, 1)) {
      int first = Math.max(from, reach(query, all, last, -1));
      List<Occurrence> cover = all.subList(first, last + 1);
      double inverses = 0;
      for (Occurrence each : cover) {
        inverses += 1 / weight(each.weightClass());
      }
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

  private static List<Occurrence> occurrences(TsQuery query, Words words) {
    Set<Occurrence> all = new TreeSet<>();
    for (TsQuery.Lexeme lexeme : query.lexemes()) {
      for (WordPlaces places : words.find(lexeme)) {
        for (int i = 0; i < places.count(); i++) {
          if (lexeme.accepts(places.weightClass(i))) {
            all.add(new Occurrence(places.position(i), places.word(), places.weightClass(i)));
          }
        }
      }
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

  private double normalized(double rank, Words words) {
    double result = rank;
    result /= has(2) ? words.length() : 1;
    result /= has(8) ? words.size() : 1;
    result /= has(16) ? log2(words.size() + 1) : 1;
    return has(32) ? result / (result + 1) : result;
  }

  private boolean has(int flag) {
    return (normalization & flag) != 0;
  }

  private double weight(WordPlaces places, int index) {
    return weight(places.weightClass(index));
  }

  private double weight(char weightClass) {
    return weights.get('D' - weightClass);
  }

  private static double log2(int value) {
    return Math.log(value) / Math.log(2);
  }
}
