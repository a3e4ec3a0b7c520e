package io.phenixdb.storage.index.pgm.matching;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.EdgeLists;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A connected pattern whose matches are to be counted or found. All its graphs have the same
 * vertices in the same order.
 *
 * @param accepted for each vertex of the pattern the positions of the vertices that match; null for
 *     all
 * @param edges connect all vertices; at least one, each between two different ones
 */
public record MatchedPattern(List<@Nullable BitSet> accepted, List<Edge> edges) {
  private static final int ROUNDS = 3;

  /**
   * An edge of a pattern from one of its vertices to another.
   *
   * @param edges the graph that the edge is in, without rows
   * @param withLoops whether an edge of the graph from a vertex to itself matches
   */
  public record Edge(DenseGraph edges, int source, int destination, boolean withLoops) {

    /** Whether the edge has an end at a vertex. */
    boolean touches(int vertex) {
      return source == vertex || destination == vertex;
    }

    /** The vertex at the other end. */
    int opposite(int vertex) {
      return source == vertex ? destination : source;
    }

    /** The edges of the graph by the vertex that matches one of the ends. */
    EdgeLists from(int vertex) {
      return source == vertex ? edges.outgoing() : edges.incoming();
    }

    /** Equal for edges that ask the same of the graph, seen from one of their ends. */
    private int hash(int end) {
      EdgeLists lists = edges.outgoing();
      boolean loops = withLoops || !lists.hasLoops();
      return System.identityHashCode(lists) * 4 + (source == end ? 2 : 0) + (loops ? 1 : 0);
    }

    /** Whether another edge asks the same of the graph, each seen from one of its ends. */
    private boolean isLike(int end, Edge other, int otherEnd) {
      EdgeLists lists = edges.outgoing();
      boolean sameLoops = withLoops == other.withLoops || !lists.hasLoops();
      return lists == other.edges.outgoing()
          && (source == end) == (other.source == otherEnd)
          && sameLoops;
    }
  }

  public MatchedPattern {
    accepted = Collections.unmodifiableList(new ArrayList<>(accepted));
    edges = List.copyOf(edges);
  }

  /** By vertex of the pattern and of the graph 1 where they match, else 0; null where all do. */
  long[] @Nullable [] weights() {
    long[][] weights = new long[accepted.size()][];
    for (int vertex = 0; vertex < weights.length; vertex++) {
      BitSet some = accepted.get(vertex);
      if (some != null) {
        long[] ones = new long[edges.getFirst().edges().vertexCount()];
        some.stream().forEach(i -> ones[i] = 1);
        weights[vertex] = ones;
      }
    }
    return weights;
  }

  /**
   * Equal for patterns that are alike, and seldom for others: each vertex takes in what its
   * neighbours are (Weisfeiler and Leman, 1968).
   */
  int signature() {
    int[] colors = new int[accepted.size()];
    Arrays.setAll(colors, vertex -> Objects.hashCode(accepted.get(vertex)));
    for (int round = 0; round < ROUNDS; round++) {
      int[] next = new int[colors.length];
      for (int vertex = 0; vertex < colors.length; vertex++) {
        next[vertex] = mixed(colors[vertex]);
        for (Edge edge : edges) {
          if (edge.touches(vertex)) {
            next[vertex] += mixed(edge.hash(vertex) + 31 * colors[edge.opposite(vertex)]);
          }
        }
      }
      colors = next;
    }
    return Arrays.stream(colors).map(MatchedPattern::mixed).sum();
  }

  private static int mixed(int hash) {
    int spread = (hash ^ hash >>> 16) * 0x85EBCA6B;
    return spread ^ spread >>> 13;
  }

  /**
   * Whether another pattern is the same but for the numbers of its vertices, and so has as many
   * matches. Tries mappings between the vertices, and backtracks at the first difference.
   */
  boolean isLike(MatchedPattern other) {
    int[] counterparts = new int[accepted.size()];
    Arrays.fill(counterparts, -1);
    return accepted.size() == other.accepted.size()
        && edges.size() == other.edges.size()
        && matches(other, counterparts, 0);
  }

  private boolean matches(MatchedPattern other, int[] counterparts, int vertex) {
    if (vertex == counterparts.length) {
      return true;
    }
    for (int candidate = 0; candidate < counterparts.length; candidate++) {
      counterparts[vertex] = candidate;
      if (fits(other, counterparts, vertex) && matches(other, counterparts, vertex + 1)) {
        return true;
      }
    }
    counterparts[vertex] = -1;
    return false;
  }

  /** Whether a vertex and its edges to those before are like their counterparts. */
  private boolean fits(MatchedPattern other, int[] counterparts, int vertex) {
    int candidate = counterparts[vertex];
    if (!Objects.equals(accepted.get(vertex), other.accepted.get(candidate))) {
      return false;
    }
    for (int before = 0; before < vertex; before++) {
      if (counterparts[before] == candidate
          || !joinsAlike(vertex, before, other, candidate, counterparts[before])) {
        return false;
      }
    }
    return true;
  }

  /** Whether two vertices have the same edges between them as two of another pattern. */
  private boolean joinsAlike(int one, int two, MatchedPattern other, int itsOne, int itsTwo) {
    int own = 0;
    for (Edge edge : edges) {
      if (edge.touches(one) && edge.touches(two)) {
        own++;
        if (count(edge, one, two, one) != other.count(edge, itsOne, itsTwo, one)) {
          return false;
        }
      }
    }
    int others = 0;
    for (Edge edge : other.edges) {
      others += edge.touches(itsOne) && edge.touches(itsTwo) ? 1 : 0;
    }
    return own == others;
  }

  /** How many edges between two vertices are like one that is seen from its end. */
  private int count(Edge like, int one, int two, int end) {
    int count = 0;
    for (Edge edge : edges) {
      count += edge.touches(one) && edge.touches(two) && like.isLike(end, edge, one) ? 1 : 0;
    }
    return count;
  }
}
