package io.phenixdb.storage.index.pgm.analytics;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.dense.DenseGraph;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Algorithms whose threads write to the same places, in small parts so that they meet, against
 * plain definitions: random graphs with self loops, parallel edges and vertices without edges.
 */
class SeveralThreadsTest {
  private static final int CASES = 60;
  private static final int PART_WORK = 64;

  /** Looks at a graph, with one thread or with several. */
  private interface Check {
    void of(DenseGraph graph, SplittableRandom random, String name);
  }

  private static void forGraphs(Check check) {
    for (long seed = 0; seed < CASES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int vertices = 1 + random.nextInt(3_000);
      TestGraph edges = TestGraph.random(vertices, random.nextInt(vertices * 4), random);
      for (DenseGraph graph : new DenseGraph[] {edges.directed(), edges.undirected()}) {
        String name = "seed " + seed + (graph.isEitherWay() ? " undirected" : " directed");
        check.of(graph, random, name);
        check.of(graph.sharedWith(SearchGuard.NONE), random, name + " shared");
        check.of(graph.sharedWith(new Watch(Long.MAX_VALUE)), random, name + " threads");
      }
    }
  }

  @Test
  void weakComponentsAreKnownByTheirFirstVertex() {
    forGraphs((graph, random, name) ->
        assertArrayEquals(leastReaching(graph), new WeakComponents(graph, PART_WORK).run(), name));
  }

  @Test
  void theOrderOfHubsChangesNoDepth() {
    forGraphs((graph, random, name) -> {
      if (graph.isEitherWay()) {
        int source = random.nextInt(graph.vertexCount());
        int[] depths = new BreadthFirst(graph, source).run();
        assertArrayEquals(depths, Distances.depthsByHubs(graph, source), name);
      }
    });
  }

  /** In a tree no other edge makes up for a lost one. */
  @Test
  void joinsThatMeetAreNotLost() {
    SplittableRandom random = new SplittableRandom(3);
    int[] order = IntStream.range(0, 100_000).toArray();
    for (int i = order.length - 1; i > 0; i--) {
      int other = random.nextInt(i + 1);
      int moved = order[i];
      order[i] = order[other];
      order[other] = moved;
    }
    TestGraph tree = new TestGraph(order.length);
    for (int i = 1; i < order.length; i++) {
      tree.edge(order[i], order[random.nextInt(i)]);
    }
    DenseGraph graph = tree.directed(new Watch(Long.MAX_VALUE));
    for (int i = 0; i < 200; i++) {
      assertArrayEquals(new int[order.length], new WeakComponents(graph, 50_000).run());
    }
  }

  /** Gives both ends of each edge the lesser label until none changes. */
  private static int[] leastReaching(DenseGraph graph) {
    int[] labels = new int[graph.vertexCount()];
    Arrays.setAll(labels, vertex -> vertex);
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int vertex = 0; vertex < labels.length; vertex++) {
        for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
          int neighbor = graph.outNeighbor(edge);
          changed |= labels[vertex] != labels[neighbor];
          labels[vertex] = Math.min(labels[vertex], labels[neighbor]);
          labels[neighbor] = labels[vertex];
        }
      }
    }
    return labels;
  }

  @Test
  void strongComponentsAreThoseThatOneThreadFinds() {
    forGraphs((graph, random, name) -> {
      int[] expected = new int[graph.vertexCount()];
      Arrays.fill(expected, Components.OPEN);
      int[] found = expected.clone();
      new Components.Strong(graph, expected).run();
      new GiantComponent(graph, found, PART_WORK).close();
      assertArrayEquals(expected, new Components.Strong(graph, found).run(), name);
      assertArrayEquals(expected, Components.strong(graph), name);
    });
  }

  @Test
  void coreNumbersAreThoseOfTheVerticesTakenOneByOne() {
    forGraphs((graph, random, name) -> {
      NeighborSets around = NeighborSets.either(graph);
      assertArrayEquals(
          Cores.oneByOne(SearchGuard.NONE, around),
          new Peeling(around, graph.guard(), 1 + random.nextInt(8)).run(),
          name);
    });
  }

  /** Communities that are chosen in batches, by one thread and by several. */
  @Test
  @Tag("long")
  void communitiesAreTheSameForAnyNumberOfThreads() {
    for (long seed = 0; seed < CASES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int vertices = 1 + random.nextInt(3_000);
      DenseGraph graph =
          TestGraph.random(vertices, random.nextInt(vertices * 4), random).directed();
      double[] weights = random.doubles(graph.edgeCount()).toArray();
      int[] alone = new Louvain(graph.sharedWith(SearchGuard.NONE), 1, PART_WORK).run(weights);
      DenseGraph shared = graph.sharedWith(new Watch(Long.MAX_VALUE));
      assertArrayEquals(alone, new Louvain(shared, 1, PART_WORK).run(weights), "seed " + seed);
      int[] single = IntStream.range(0, vertices).toArray();
      double before = modularity(graph, weights, single);
      double batched = modularity(graph, weights, alone);
      double oneByOne = modularity(graph, weights, Louvain.communities(graph, weights, 1));
      assertTrue(batched >= before - 1e-9, "seed " + seed);
      assertTrue(batched >= oneByOne - 0.05, () -> batched + " after " + oneByOne);
    }
  }

  /** Of communities in a graph whose edges have no direction and are there once. */
  private static double modularity(DenseGraph graph, double[] weights, int[] communities) {
    double inside = 0;
    double[] strengths = new double[communities.length];
    for (int vertex = 0; vertex < communities.length; vertex++) {
      for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
        int other = communities[graph.outNeighbor(edge)];
        strengths[communities[vertex]] += weights[edge];
        strengths[other] += weights[edge];
        inside += other == communities[vertex] ? 2 * weights[edge] : 0;
      }
    }
    double total = Arrays.stream(strengths).sum();
    double expected = Arrays.stream(strengths).map(strength -> strength * strength).sum();
    return total == 0 ? 0 : inside / total - expected / (total * total);
  }

  /** Neighbours that fall to a degree by the doing of two threads at the same time. */
  @Test
  void verticesThatMeetAreTakenAwayOnce() {
    DenseGraph graph = TestGraph.random(40_000, 200_000, new SplittableRandom(3)).directed();
    NeighborSets around = NeighborSets.either(graph);
    int[] expected = Cores.oneByOne(SearchGuard.NONE, around);
    for (int i = 0; i < 40; i++) {
      Watch watch = new Watch(Long.MAX_VALUE);
      assertArrayEquals(expected, new Peeling(around, watch, 256).run(), "run " + i);
    }
  }

  /** Weights that are zero, missing, infinite, alike, or many orders of magnitude apart. */
  @Test
  void distancesAreTheLeastSumsToTheLastBit() {
    forGraphs((graph, random, name) -> {
      double[] weights = new double[graph.edgeCount()];
      int kind = random.nextInt(3);
      Arrays.setAll(
          weights,
          edge ->
              switch (random.nextInt(12)) {
                case 0 -> 0;
                case 1 -> Double.NaN;
                case 2 -> Double.POSITIVE_INFINITY;
                default ->
                    switch (kind) {
                      case 0 -> random.nextInt(4);
                      case 1 -> random.nextDouble();
                      default -> Math.scalb(random.nextDouble(), random.nextInt(60));
                    };
              });
      int source = random.nextInt(graph.vertexCount());
      assertArrayEquals(
          leastSums(graph, weights, source),
          new WeightedSearch(graph, weights, 1 + random.nextInt(64), random.nextInt(3))
              .from(source),
          name);
    });
  }

  /** Follows all edges until no sum gets less. */
  private static double[] leastSums(DenseGraph graph, double[] weights, int source) {
    double[] sums = new double[graph.vertexCount()];
    Arrays.fill(sums, Double.POSITIVE_INFINITY);
    sums[source] = 0;
    boolean changed = true;
    while (changed) {
      changed = false;
      for (int vertex = 0; vertex < sums.length; vertex++) {
        for (int edge = graph.outStart(vertex); edge < graph.outStart(vertex + 1); edge++) {
          double sum = sums[vertex] + weights[edge];
          if (sum < sums[graph.outNeighbor(edge)]) {
            sums[graph.outNeighbor(edge)] = sum;
            changed = true;
          }
        }
      }
    }
    return sums;
  }
}
