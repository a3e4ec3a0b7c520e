package io.phenixdb.storage.index.pgm.path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.path.PathSearch.Mode;
import io.phenixdb.storage.index.pgm.path.PathSearch.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How many edges searches read. */
class PathWorkTest {
  private static final int VERTICES = 20_000;
  private static final int DEGREE = 5;
  private static final int SIDE = 20;

  /** An undirected graph that counts the edges that it returns. */
  private static final class CountingGraph implements GraphTopology {
    private final List<List<PathStep>> steps;
    private long edgeCount;
    private long edgesRead;

    CountingGraph(int vertices) {
      steps = Stream.<List<PathStep>>generate(ArrayList::new).limit(vertices).toList();
    }

    void connect(int one, int other) {
      steps.get(one).add(new PathStep(0, ++edgeCount, other));
      steps.get(other).add(new PathStep(0, edgeCount, one));
    }

    @Override
    public int vertexLimit() {
      return steps.size();
    }

    @Override
    public boolean isVisible(int vertex) {
      return true;
    }

    @Override
    public long expansionCost(int vertex, EdgeFilter filter, long most) {
      return steps.get(vertex).size();
    }

    @Override
    public void expand(int[] vertices, int count, EdgeFilter filter, Expansion out) {
      for (int i = 0; i < count; i++) {
        for (PathStep step : steps.get(vertices[i])) {
          out.add(i, step.vertex(), 0, step.edgeRow());
          edgesRead++;
        }
      }
    }
  }

  private record Query(Selector selector, int count, Mode mode, int target) {
    /** The ranks of the paths from vertex 0, in ascending order for each destination. */
    Map<Integer, List<Double>> ranks(GraphTopology graph) {
      boolean isPattern = graph instanceof PatternTopology;
      PathSearch search =
          new PathSearch(
              EdgeFilter.of(Direction.ANY, 0),
              1,
              PathSearch.UNBOUNDED,
              selector,
              count,
              mode,
              vertex -> target < 0 || graph.base(vertex) == target,
              target,
              Long.MAX_VALUE,
              (_, row, _) -> 1 + row * 7 % 9,
              SearchGuard.NONE);
      Map<Integer, List<Double>> ranks = new HashMap<>();
      PathIterator paths =
          PathFinder.open(graph, search, isPattern ? ((PatternTopology) graph).start(0) : 0);
      while (paths.next() instanceof GraphPath path) {
        ranks
            .computeIfAbsent(graph.base(path.lastVertex()), _ -> new ArrayList<>())
            .add(search.cost(path));
      }
      return ranks;
    }

    long edgesRead(CountingGraph graph) {
      graph.edgesRead = 0;
      ranks(graph);
      return graph.edgesRead;
    }
  }

  private static CountingGraph scattered() {
    CountingGraph graph = new CountingGraph(VERTICES);
    Random random = new Random(1);
    for (int i = 0; i < VERTICES * DEGREE / 2; i++) {
      graph.connect(i % VERTICES, random.nextInt(VERTICES));
    }
    return graph;
  }

  private static CountingGraph grid() {
    CountingGraph graph = new CountingGraph(SIDE * SIDE);
    for (int i = 0; i < SIDE * SIDE; i++) {
      if (i % SIDE > 0) {
        graph.connect(i - 1, i);
      }
      if (i >= SIDE) {
        graph.connect(i - SIDE, i);
      }
    }
    return graph;
  }

  private static PatternTopology oneOrMore(GraphTopology graph) {
    EdgeFilter edges = EdgeFilter.of(Direction.ANY, 0);
    return new PatternTopology(
        graph,
        2,
        Stream.of(0, 1)
            .map(from ->
                new PatternTransition(from, 1, graph, edges, List.of(), List.of(), null, List.of()))
            .toList());
  }

  @Test
  void searchesBetweenTwoVerticesFindTheSameFromBothEndsAndReadLittle() {
    CountingGraph graph = scattered();
    for (Selector selector :
        List.of(Selector.ALL_SHORTEST, Selector.SHORTEST_K, Selector.CHEAPEST_K)) {
      for (int count : selector == Selector.ALL_SHORTEST ? List.of(1) : List.of(1, 3)) {
        Map<Integer, List<Double>> fromSource =
            new Query(selector, count, Mode.WALK, PathSearch.ANYWHERE).ranks(graph);
        for (int target = 1_000; target < VERTICES; target += 2_000) {
          Query query = new Query(selector, count, Mode.WALK, target);
          for (GraphTopology searched : List.of(graph, oneOrMore(graph))) {
            graph.edgesRead = 0;
            assertEquals(fromSource.get(target), query.ranks(searched).get(target));
            assertTrue(graph.edgesRead < graph.edgeCount / 5, query + ": " + graph.edgesRead);
          }
        }
      }
    }
  }

  @Test
  void aModeCostsNothingIfTheBestWalksObeyIt() {
    CountingGraph graph = grid();
    for (Selector selector : List.of(Selector.ANY_SHORTEST, Selector.CHEAPEST_K)) {
      long ofWalks = new Query(selector, 1, Mode.WALK, SIDE * SIDE - 1).edgesRead(graph);
      for (Mode mode : Mode.values()) {
        assertEquals(ofWalks, new Query(selector, 1, mode, SIDE * SIDE - 1).edgesRead(graph));
      }
    }
  }

  @Test
  void onlyTheDestinationsWhoseWalksBreakTheModeAreSearchedAgain() {
    CountingGraph graph = grid();
    Query trails = new Query(Selector.ANY_SHORTEST, 1, Mode.TRAIL, PathSearch.ANYWHERE);
    assertEquals(List.of(4.0), trails.ranks(graph).get(0));
    assertTrue(trails.edgesRead(graph) < 3 * graph.edgeCount);
  }

  @Test
  void severalAcyclicPathsOnAGridNeedNoEnumeration() {
    CountingGraph graph = grid();
    Query query = new Query(Selector.SHORTEST_K, 4, Mode.ACYCLIC, SIDE - 1);
    assertEquals(List.of(19.0, 21.0, 21.0, 21.0), query.ranks(graph).get(SIDE - 1));
    assertTrue(query.edgesRead(graph) < 50 * graph.edgeCount);
  }

  @Test
  void manyPathsAreAskedOfAGraphThatHasFew() {
    CountingGraph ring = new CountingGraph(5);
    IntStream.range(0, 5).forEach(i -> ring.connect(i, (i + 1) % 5));
    for (int target : List.of(2, PathSearch.ANYWHERE)) {
      Query query = new Query(Selector.SHORTEST_K, 1_000_000, Mode.ACYCLIC, target);
      assertEquals(List.of(2.0, 3.0), query.ranks(ring).get(2));
      assertTrue(query.edgesRead(ring) < 1_000);
    }
  }

  @Test
  void aVertexWithManyEdgesIsExpandedLast() {
    CountingGraph star = new CountingGraph(VERTICES);
    IntStream.range(1, VERTICES).forEach(i -> star.connect(0, i));
    assertEquals(1, new Query(Selector.ANY_SHORTEST, 1, Mode.WALK, 7).edgesRead(star));
  }

  @Test
  void aCycleThroughAVertexWithManyEdgesTakesLinearWork() {
    CountingGraph star = new CountingGraph(2_000);
    IntStream.range(1, 2_000).forEach(i -> star.connect(0, i));
    star.connect(1_500, 1_600);
    Query query = new Query(Selector.SHORTEST_K, 3, Mode.TRAIL, 0);
    assertEquals(List.of(3.0, 3.0), query.ranks(star).get(0));
    assertTrue(query.edgesRead(star) < 200 * star.edgeCount, "read " + star.edgesRead);
  }
}
