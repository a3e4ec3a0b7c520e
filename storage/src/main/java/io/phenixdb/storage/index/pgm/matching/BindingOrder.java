package io.phenixdb.storage.index.pgm.matching;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * In which order the vertices of a connected pattern are bound: from each start, greedily the one
 * that fewest vertices are left for; of these orders the one with the fewest partial matches. Their
 * number is guessed by mean numbers of edges, as if they were independent.
 */
final class BindingOrder {
  private final List<MatchedPattern.Edge> edges;

  /** By vertex of the pattern the share of the graph's vertices that conditions leave to it. */
  private final double[] shares;

  BindingOrder(List<MatchedPattern.Edge> edges, long[] @Nullable [] weights) {
    this.edges = edges;
    this.shares = new double[weights.length];
    Arrays.setAll(shares, vertex -> share(weights[vertex]));
  }

  /** The vertices of the pattern that have edges; each but the first has one to an earlier one. */
  List<Integer> best() {
    List<Integer> best = List.of();
    double least = Double.POSITIVE_INFINITY;
    for (int start = 0; start < shares.length; start++) {
      int vertex = start;
      if (edges.stream().noneMatch(edge -> edge.touches(vertex))) {
        continue;
      }
      List<Integer> order = new ArrayList<>(List.of(start));
      double partial = starts(start);
      double work = partial;
      for (int next = next(order); next >= 0; next = next(order)) {
        partial *= candidates(order, next);
        work += partial;
        order.add(next);
      }
      if (best.isEmpty() || work < least) {
        least = work;
        best = order;
      }
    }
    return best;
  }

  private double starts(int vertex) {
    double starts = shares[vertex] * Integer.MAX_VALUE;
    for (MatchedPattern.Edge edge : edges) {
      if (edge.touches(vertex)) {
        starts = Math.min(starts, shares[vertex] * occupied(edge, vertex));
      }
    }
    return starts;
  }

  private static double share(long @Nullable [] weights) {
    if (weights == null) {
      return 1;
    }
    long left = Arrays.stream(weights).filter(weight -> weight != 0).count();
    return Math.max(1, left) / (double) Math.max(1, weights.length);
  }

  /** How many vertices of the graph have edges at an end of an edge of the pattern. */
  private static double occupied(MatchedPattern.Edge edge, int end) {
    return Math.max(1, edge.from(end).occupied());
  }

  /**
   * The vertex with the fewest candidates among those beside a bound one; -1 when all are bound.
   */
  private int next(List<Integer> bound) {
    int best = -1;
    double fewest = Double.POSITIVE_INFINITY;
    for (int vertex = 0; vertex < shares.length; vertex++) {
      double candidates = bound.contains(vertex) ? 0 : candidates(bound, vertex);
      if (candidates > 0 && candidates < fewest) {
        fewest = candidates;
        best = vertex;
      }
    }
    return best;
  }

  /**
   * How many vertices are neighbours of all bound ones beside a vertex; 0 when none is beside it.
   */
  private double candidates(List<Integer> bound, int vertex) {
    double candidates = 0;
    for (MatchedPattern.Edge edge : edges) {
      if (edge.touches(vertex) && bound.contains(edge.opposite(vertex))) {
        double degree =
            Math.max(1, edge.edges().edgeCount()) / occupied(edge, edge.opposite(vertex));
        candidates =
            candidates == 0
                ? degree * shares[vertex]
                : candidates * degree / occupied(edge, vertex);
      }
    }
    return candidates;
  }
}
