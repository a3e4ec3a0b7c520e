package io.phenixdb.storage.index.pgm.analytics;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Judges communities by their definitions: connectedness and modularity, from a list of edges. */
class LeidenTest {
  private record Edge(int source, int destination, double weight) {}

  private static int[] communities(
      int vertices, List<Edge> edges, BiFunction<DenseGraph, double[], int[]> method) {
    TestGraph graph = new TestGraph(vertices);
    edges.forEach(edge -> graph.edge(edge.source(), edge.destination()));
    DenseGraph dense = graph.directed();
    double[] weights = new double[dense.edgeCount()];
    Arrays.setAll(weights, i -> edges.get((int) dense.edgeRows()[i] - 1).weight());
    return method.apply(dense, weights);
  }

  private static double modularity(List<Edge> edges, int[] communities, double resolution) {
    double total = 0;
    double inside = 0;
    double[] strengths = new double[communities.length];
    for (Edge edge : edges) {
      total += edge.weight();
      inside += communities[edge.source()] == communities[edge.destination()] ? edge.weight() : 0;
      strengths[communities[edge.source()]] += edge.weight();
      strengths[communities[edge.destination()]] += edge.weight();
    }
    double squares = Arrays.stream(strengths).map(strength -> strength * strength).sum();
    return inside / total - resolution * squares / (4 * total * total);
  }

  /** For each vertex the smallest one that it reaches within its community. */
  private static int[] smallestReached(List<Edge> edges, int[] communities) {
    int[] smallest = IntStream.range(0, communities.length).toArray();
    boolean changed = true;
    while (changed) {
      changed = false;
      for (Edge edge : edges) {
        int one = edge.source();
        int other = edge.destination();
        if (edge.weight() > 0
            && communities[one] == communities[other]
            && smallest[one] != smallest[other]) {
          smallest[one] = Math.min(smallest[one], smallest[other]);
          smallest[other] = smallest[one];
          changed = true;
        }
      }
    }
    return smallest;
  }

  @Test
  void communitiesAreConnectedAndBeatThoseOfLouvain() {
    double advantage = 0;
    for (long seed = 0; seed < 100; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int vertices = 2 + random.nextInt(400);
      double resolution = random.nextDouble(0.5, 2);
      List<Edge> edges = new ArrayList<>(List.of(new Edge(0, 1, 1)));
      for (int i = vertices + random.nextInt(2 * vertices); i > 0; i--) {
        edges.add(
            new Edge(
                random.nextInt(vertices),
                random.nextInt(1 + random.nextInt(vertices)),
                random.nextInt(4)));
      }
      int[] leiden =
          communities(
              vertices,
              edges,
              (graph, weights) -> Leiden.communities(graph, weights, resolution, 100));
      int[] louvain =
          communities(
              vertices, edges, (graph, weights) -> Louvain.communities(graph, weights, resolution));
      assertArrayEquals(smallestReached(edges, leiden), leiden, "seed " + seed);
      assertNoMoveGains(edges, leiden, resolution, random);
      advantage += modularity(edges, leiden, resolution) - modularity(edges, louvain, resolution);
    }
    assertTrue(advantage > 0.3, "modularity gained over all graphs: " + advantage);
  }

  private static void assertNoMoveGains(
      List<Edge> edges, int[] communities, double resolution, SplittableRandom random) {
    double reached = modularity(edges, communities, resolution);
    for (int i = 0; i < 40; i++) {
      Edge edge = edges.get(random.nextInt(edges.size()));
      int[] moved = communities.clone();
      moved[edge.source()] = communities[edge.destination()];
      assertTrue(
          edge.weight() == 0 || modularity(edges, moved, resolution) <= reached + 1e-9,
          edge::toString);
    }
  }

  @Test
  void eachCliqueOfARingIsACommunity() {
    List<Edge> edges = new ArrayList<>();
    for (int vertex = 0; vertex < 40; vertex++) {
      for (int other = vertex + 1; other / 5 == vertex / 5; other++) {
        edges.add(new Edge(vertex, other, 1));
      }
      if (vertex % 5 == 4) {
        edges.add(new Edge(vertex, (vertex + 1) % 40, 1));
      }
    }
    assertArrayEquals(
        IntStream.range(0, 40).map(vertex -> vertex / 5 * 5).toArray(),
        communities(40, edges, (graph, weights) -> Leiden.communities(graph, weights, 1, 10)));
  }

  @Test
  void aCancelledRunEnds() {
    DenseGraph graph =
        TestGraph.random(50, 200, new SplittableRandom(1)).directed().sharedWith(new Watch(3));
    double[] weights = new double[graph.edgeCount()];
    Arrays.fill(weights, 1);
    assertEquals(
        SqlState.QUERY_CANCELED,
        assertThrows(DatabaseException.class, () -> Leiden.communities(graph, weights, 1, 10))
            .state());
  }
}
