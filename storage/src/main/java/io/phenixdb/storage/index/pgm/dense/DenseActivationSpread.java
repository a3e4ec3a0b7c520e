package io.phenixdb.storage.index.pgm.dense;

import io.phenixdb.storage.index.pgm.ActivationSpread;
import io.phenixdb.storage.index.pgm.Seeds;
import io.phenixdb.storage.index.pgm.SpreadActivation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * {@link ActivationSpread} over a dense graph, on plain arrays: the same steps in the same order
 * with the same sums where the vertices lie in order of their ids. With weights, an edge passes a
 * share of what its vertex gives that is as large as its share of the vertex's weights. Confined to
 * one thread.
 */
public final class DenseActivationSpread {
  private static final byte QUIET = 0;
  private static final byte AWAKE = 1;
  private static final byte FIRED = 2;
  private static final int FIRED_BETWEEN_CHECKS = 1024;

  private final DenseGraph graph;
  private final double @Nullable [] weights;
  private final double decay;
  private final double threshold;
  private final double[] activations;
  private final int[] hops;
  private final byte[] states;
  private final int[] reached;
  private int reachedCount;

  private DenseActivationSpread(
      DenseGraph graph, double @Nullable [] weights, double decay, double threshold) {
    this.graph = graph;
    this.weights = weights;
    this.decay = decay;
    this.threshold = threshold;
    int count = graph.vertexCount();
    this.activations = new double[count];
    this.hops = new int[count];
    this.states = new byte[count];
    this.reached = new int[count];
    Arrays.fill(hops, -1);
  }

  /**
   * Spreads activation; arguments as for {@link ActivationSpread#compute}.
   *
   * @param graph its vertices by ascending id
   */
  public static SpreadActivation.Result compute(
      DenseGraph graph, Seeds seeds, double decay, double threshold, int maxHops) {
    Seeds positions =
        seeds.renumbered(vertex -> Math.max(-1, Arrays.binarySearch(graph.vertices(), vertex)));
    return compute(graph, null, positions, decay, threshold, maxHops);
  }

  /**
   * Spreads activation along weighted edges.
   *
   * @param weights by edge, not negative; NaN where an edge is not followed; null when all are
   *     equal
   * @param seeds positions among the graph's vertices
   */
  public static SpreadActivation.Result compute(
      DenseGraph graph,
      double @Nullable [] weights,
      Seeds seeds,
      double decay,
      double threshold,
      int maxHops) {
    ActivationSpread.check(decay, threshold, maxHops);
    return new DenseActivationSpread(graph, weights, decay, threshold).run(seeds, maxHops);
  }

  private SpreadActivation.Result run(Seeds seeds, int maxHops) {
    int[] frontier = seeds.vertices();
    for (int i = 0; i < frontier.length; i++) {
      reach(frontier[i], 0);
      activations[frontier[i]] = seeds.strengths()[i];
      states[frontier[i]] = AWAKE;
    }
    for (int hop = 1; hop <= maxHops && frontier.length > 0; hop++) {
      graph.guard().progress(hop - 1, maxHops);
      frontier = fire(frontier, hop);
    }
    int count = 0;
    for (int i = 0; i < reachedCount; i++) {
      count += activations[reached[i]] >= threshold ? 1 : 0;
    }
    int[] outVertices = new int[count];
    double[] outActivations = new double[count];
    int[] outHops = new int[count];
    int out = 0;
    for (int i = 0; i < reachedCount; i++) {
      int vertex = reached[i];
      if (activations[vertex] >= threshold) {
        outVertices[out] = graph.vertices()[vertex];
        outActivations[out] = activations[vertex];
        outHops[out++] = hops[vertex];
      }
    }
    return SpreadActivation.Result.ordered(outVertices, outActivations, outHops);
  }

  /** What the amount of a vertex is divided by: its degree, or the sum of its edges' weights. */
  private double total(int vertex) {
    if (weights == null) {
      return Math.max(1, graph.outDegree(vertex));
    }
    double sum = 0;
    for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
      sum += weights[edge] > 0 ? weights[edge] : 0;
    }
    return sum > 0 ? sum : 1;
  }

  private void pass(int vertex, double amount, int hop) {
    int end = graph.outStart(vertex + 1);
    for (int edge = graph.outStart(vertex); edge < end; edge++) {
      double weight = weights == null ? 1 : weights[edge];
      if (weight > 0) {
        int neighbor = graph.outNeighbor(edge);
        reach(neighbor, hop);
        activations[neighbor] += amount * weight;
      }
    }
  }

  private void reach(int vertex, int hop) {
    if (hops[vertex] < 0) {
      hops[vertex] = hop;
      reached[reachedCount++] = vertex;
    }
  }

  private int[] fire(int[] frontier, int hop) {
    // All amounts before the first is passed on: what arrives in this hop does not fire in it.
    double[] passed = new double[frontier.length];
    for (int i = 0; i < frontier.length; i++) {
      states[frontier[i]] = FIRED;
      passed[i] = activations[frontier[i]] * decay / total(frontier[i]);
    }
    for (int i = 0; i < frontier.length; i++) {
      if (i % FIRED_BETWEEN_CHECKS == 0) {
        graph.guard().check();
      }
      pass(frontier[i], passed[i], hop);
    }
    int[] next = new int[reachedCount];
    int count = 0;
    for (int i = 0; i < reachedCount; i++) {
      int vertex = reached[i];
      if (states[vertex] == QUIET && activations[vertex] >= threshold) {
        states[vertex] = AWAKE;
        next[count++] = vertex;
      }
    }
    Arrays.sort(next, 0, count);
    return Arrays.copyOf(next, count);
  }
}
