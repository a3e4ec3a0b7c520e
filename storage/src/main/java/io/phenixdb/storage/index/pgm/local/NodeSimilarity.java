package io.phenixdb.storage.index.pgm.local;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.SearchGuard;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Finds the vertices whose neighbours are most like those of a seed.
 *
 * <p>A vertex is a vector with a component for each neighbour: 1, or the sum of the weights of the
 * edges to it. Only vertices that share a neighbour with the seed have a similarity above 0. They
 * are found by one hop forward and one back, and then their own edges are read for their norms.
 * Edges are read once for all seeds. Confined to one thread.
 */
public final class NodeSimilarity {
  private static final int BYTES_A_PAIR = 16;

  private final MetVertices met = new MetVertices();
  private final Neighborhood forward;
  private final Neighborhood backward;
  private final Options options;
  private final SearchGuard guard;

  /** By vertex: the size of its intersection with the current seed, or their dot product. */
  private double[] shared = {};

  /** By vertex: the sum of its components, or of their squares for the cosine; 0 until needed. */
  private double[] sizes = {};

  private long pairCount;

  /** How two vectors a and b are compared. */
  public enum Metric {
    /** The sum of min(a, b) divided by the sum of max(a, b). */
    JACCARD,
    /** The sum of min(a, b) divided by the smaller of the sums of a and of b. */
    OVERLAP,
    /** The cosine of their angle. */
    COSINE
  }

  /**
   * What is searched for.
   *
   * @param weighted whether parallel edges add up; otherwise they count once
   * @param topK the most results for each seed
   * @param ties orders vertices with the same similarity
   */
  public record Options(Metric metric, boolean weighted, int topK, Comparator<Integer> ties) {}

  /** Pairs of vertices, grouped by seed, the most similar first. */
  public record Result(int[] seeds, int[] vertices, double[] similarities) {}

  private record Match(int vertex, double similarity) {}

  /**
   * A search over some edges.
   *
   * @param backward the same edges in the opposite direction
   */
  public NodeSimilarity(
      EdgeSource forward, EdgeSource backward, Options options, SearchGuard guard) {
    DoubleBinaryOperator parallel = options.weighted() ? Double::sum : Math::max;
    this.forward = new Neighborhood(met, forward, parallel);
    this.backward = new Neighborhood(met, backward, parallel);
    this.options = options;
    this.guard = guard;
  }

  /** The most similar other vertices of each of some visible seeds. */
  public Result of(int[] seeds) {
    int[] numbers = Arrays.stream(seeds).map(met::number).toArray();
    forward.load(numbers, numbers.length, this::account);
    IntStream.Builder ofSeeds = IntStream.builder();
    IntStream.Builder vertices = IntStream.builder();
    DoubleStream.Builder similarities = DoubleStream.builder();
    for (int i = 0; i < seeds.length; i++) {
      for (Match match : best(numbers[i])) {
        ofSeeds.add(seeds[i]);
        vertices.add(match.vertex());
        similarities.add(match.similarity());
        pairCount++;
      }
      account();
      guard.progress(i + 1L, seeds.length);
    }
    return new Result(
        ofSeeds.build().toArray(), vertices.build().toArray(), similarities.build().toArray());
  }

  private List<Match> best(int seed) {
    int[] candidates = intersect(seed);
    forward.load(candidates, candidates.length, this::account);
    sizes = met.fitted(sizes);
    Comparator<Match> bestFirst =
        Comparator.comparingDouble(Match::similarity)
            .reversed()
            .thenComparing(Match::vertex, options.ties());
    PriorityQueue<Match> best = new PriorityQueue<>(bestFirst.reversed());
    for (int candidate : candidates) {
      Match match =
          new Match(
              met.vertex(candidate), similarity(shared[candidate], size(seed), size(candidate)));
      shared[candidate] = 0;
      if (best.size() < options.topK()) {
        best.add(match);
      } else if (bestFirst.compare(match, best.element()) < 0) {
        best.remove();
        best.add(match);
      }
    }
    return best.stream().sorted(bestFirst).toList();
  }

  /** Fills {@link #shared}, and returns the other vertices for which it is above 0. */
  private int[] intersect(int seed) {
    int[] neighbors =
        IntStream.range(forward.start(seed), forward.end(seed)).map(forward::target).toArray();
    backward.load(neighbors, neighbors.length, this::account);
    shared = met.fitted(shared);
    IntStream.Builder candidates = IntStream.builder();
    for (int i = 0; i < neighbors.length; i++) {
      double own = forward.weight(forward.start(seed) + i);
      for (int edge = backward.start(neighbors[i]); edge < backward.end(neighbors[i]); edge++) {
        int other = backward.target(edge);
        double weight = backward.weight(edge);
        double part = options.metric() == Metric.COSINE ? own * weight : Math.min(own, weight);
        if (other != seed && part > 0) {
          if (shared[other] == 0) {
            candidates.add(other);
          }
          shared[other] += part;
        }
      }
    }
    return candidates.build().toArray();
  }

  private double size(int number) {
    if (sizes[number] == 0) {
      for (int edge = forward.start(number); edge < forward.end(number); edge++) {
        double weight = forward.weight(edge);
        sizes[number] += options.metric() == Metric.COSINE ? weight * weight : weight;
      }
    }
    return sizes[number];
  }

  private double similarity(double common, double one, double other) {
    double divisor =
        switch (options.metric()) {
          case JACCARD -> one + other - common;
          case OVERLAP -> Math.min(one, other);
          case COSINE -> Math.sqrt(one * other);
        };
    if (!Double.isFinite(divisor)) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "the weights of a vertex are too large to compute a similarity");
    }
    return Math.min(1, common / divisor);
  }

  private void account() {
    guard.check();
    guard.hold(forward.memoryBytes() + backward.memoryBytes() + BYTES_A_PAIR * pairCount);
  }
}
