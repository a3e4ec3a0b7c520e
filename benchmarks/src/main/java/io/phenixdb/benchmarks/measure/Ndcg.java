package io.phenixdb.benchmarks.measure;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The normalized discounted cumulative gain of the first ten places of a ranking. Stateless. */
public final class Ndcg {
  private static final int DEPTH = 10;

  private Ndcg() {}

  /** The nDCG@10 of the gains in the order in which they were found, among all that exist. */
  public static double of(List<Integer> found, Collection<Integer> all) {
    return dcg(found) / dcg(all.stream().sorted(Comparator.reverseOrder()).toList());
  }

  private static double dcg(List<Integer> gains) {
    return IntStream.range(0, Math.min(DEPTH, gains.size()))
        .mapToDouble(place -> gains.get(place) * Math.log(2) / Math.log(place + 2))
        .sum();
  }
}
