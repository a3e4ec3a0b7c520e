package io.phenixdb.storage.index.pgm.analytics;

import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import io.phenixdb.storage.index.pgm.dense.VertexParts;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Centralities from the shortest paths between all pairs, lengths in edges; parallel edges count
 * once, self loops not. O(|V| |E|); each thread searches from other vertices.
 */
public final class Centrality {
  private final DenseGraph graph;
  private final NeighborSets out;
  private final VertexParts sources;
  private final Scratch<Search> searches;

  private Centrality(DenseGraph graph) {
    this.graph = graph;
    this.out = NeighborSets.out(graph);
    this.sources = VertexParts.of(out.edges(), graph.guard(), 1);
    this.searches = new Scratch<>(Search::new);
  }

  /**
   * Betweenness (Brandes, 2001), not normalised: over all other pairs, the share of the shortest
   * paths between them that pass through the vertex. A pair counts once when edges are followed
   * both ways.
   */
  public static double[] betweenness(DenseGraph graph) {
    return new Centrality(graph).betweenness();
  }

  /**
   * Closeness (Wasserman and Faust, 1994): of a vertex that reaches {@code r} others of {@code n}
   * at distances of sum {@code s}, {@code r / n * r / s}; 0 when it reaches none.
   */
  public static double[] closeness(DenseGraph graph) {
    return new Centrality(graph).closeness();
  }

  private double[] betweenness() {
    OrderedSum centrality = new OrderedSum(graph.vertexCount(), sources.count());
    sources.forAll((part, from, to) ->
        searches.lend(search -> {
          double[] shares = centrality.zeros();
          for (int source = from; source < to; source++) {
            search.run(source);
            search.addShares(shares);
          }
          centrality.add(part, shares);
        }));
    double[] sum = centrality.sum();
    if (graph.isEitherWay()) {
      Arrays.setAll(sum, vertex -> sum[vertex] / 2);
    }
    return sum;
  }

  private double[] closeness() {
    int count = graph.vertexCount();
    double[] centrality = new double[count];
    sources.forAll((part, from, to) ->
        searches.lend(search -> {
          for (int source = from; source < to; source++) {
            search.run(source);
            double others = search.reached - 1.0;
            double sum = search.sumOfDepths();
            centrality[source] = sum == 0 ? 0 : others / (count - 1) * others / sum;
          }
        }));
    return centrality;
  }

  /** A sum of arrays that is added up in order of the parts, whichever are ready first. */
  private static final class OrderedSum {
    private final double[] sum;
    private final double[] @Nullable [] waiting;
    private int next;

    OrderedSum(int length, int parts) {
      this.sum = new double[length];
      this.waiting = new double[parts][];
    }

    double[] zeros() {
      return new double[sum.length];
    }

    synchronized void add(int part, double[] summand) {
      waiting[part] = summand;
      for (; next < waiting.length; next++) {
        double[] ready = waiting[next];
        if (ready == null) {
          return;
        }
        for (int i = 0; i < sum.length; i++) {
          sum[i] += ready[i];
        }
        waiting[next] = null;
      }
    }

    synchronized double[] sum() {
      return sum;
    }
  }

  /** Breadth-first search from one vertex after the other. Confined to one thread at a time. */
  private final class Search {
    private final int[] queue = new int[graph.vertexCount()];
    private final int[] depths = new int[graph.vertexCount()];
    private double[] paths = {};
    private double[] shares = {};
    private int reached;

    void run(int source) {
      graph.guard().check();
      Arrays.fill(depths, Distances.UNREACHABLE);
      depths[source] = 0;
      queue[0] = source;
      reached = 1;
      for (int i = 0; i < reached; i++) {
        int vertex = queue[i];
        for (int at = out.start(vertex); at < out.end(vertex); at++) {
          int next = out.neighbor(at);
          if (depths[next] == Distances.UNREACHABLE) {
            depths[next] = depths[vertex] + 1;
            queue[reached++] = next;
          }
        }
      }
    }

    double sumOfDepths() {
      double sum = 0;
      for (int i = 0; i < reached; i++) {
        sum += depths[queue[i]];
      }
      return sum;
    }

    /** Adds for each vertex its share of the shortest paths from the source. */
    void addShares(double[] centrality) {
      countPaths();
      for (int i = reached - 1; i > 0; i--) {
        int vertex = queue[i];
        // Neighbours one step farther have their shares already.
        for (int at = out.start(vertex); at < out.end(vertex); at++) {
          int next = out.neighbor(at);
          if (depths[next] == depths[vertex] + 1) {
            shares[vertex] += paths[vertex] / paths[next] * (1 + shares[next]);
          }
        }
        centrality[vertex] += shares[vertex];
      }
    }

    private void countPaths() {
      if (paths.length == 0) {
        paths = new double[queue.length];
        shares = new double[queue.length];
      }
      for (int i = 0; i < reached; i++) {
        paths[queue[i]] = i == 0 ? 1 : 0;
        shares[queue[i]] = 0;
      }
      for (int i = 0; i < reached; i++) {
        int vertex = queue[i];
        for (int at = out.start(vertex); at < out.end(vertex); at++) {
          int next = out.neighbor(at);
          if (depths[next] == depths[vertex] + 1) {
            paths[next] += paths[vertex];
          }
        }
      }
    }
  }
}
