package io.phenixdb.storage.index.pgm.path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.ListGraph;
import io.phenixdb.storage.index.pgm.SearchGuard;
import io.phenixdb.storage.index.pgm.path.PathSearch.Mode;
import io.phenixdb.storage.index.pgm.path.PathSearch.Selector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Searches under random automata, with conditions, costs and modes, against the enumeration of all
 * matches from the list of edges.
 */
class PatternPathsTest {
  private static final int CASES = 600 * Integer.getInteger("phenix.test.scale", 1);

  /** What a transition compares the vertex after its edge with. */
  private enum Compared {
    NOTHING,
    START,
    PREVIOUS_EDGE
  }

  /** A transition that does not leave one vertex and does not enter another. */
  private record Arc(int from, int to, Direction direction, int notLeft, int notEntered) {}

  private record Walk(List<Integer> vertices, List<Integer> states, List<Long> rows) {
    Walk then(long row, int vertex, int state) {
      return new Walk(with(vertices, vertex), with(states, state), with(rows, row));
    }

    private static <T> List<T> with(List<T> list, T last) {
      return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    boolean obeys(Mode mode) {
      int repeated = vertices.size() - new HashSet<>(vertices).size();
      return switch (mode) {
        case WALK -> true;
        case TRAIL -> new HashSet<>(rows).size() == rows.size();
        case ACYCLIC -> repeated == 0;
        case SIMPLE ->
            repeated == 0 || (repeated == 1 && vertices.getFirst().equals(vertices.getLast()));
      };
    }
  }

  @ParameterizedTest
  @EnumSource(Selector.class)
  void findsWhatTheEnumerationOfAllMatchesFinds(Selector selector) {
    int withPaths = 0;
    for (int seed = 0; seed < CASES; seed++) {
      withPaths += new Case(selector, seed).check() ? 1 : 0;
    }
    assertTrue(withPaths > CASES / 4, withPaths + " cases have paths");
  }

  private static final class Case {
    private final Selector selector;
    private final String name;
    private final ListGraph graph;
    private final List<Arc> arcs = new ArrayList<>();
    private final int stateCount;
    private final int endStates;
    private final Compared compared;
    private final Mode mode;
    private final int minHops;
    private final int maxHops;
    private final int count;
    private final int target;
    private final double[] costs;

    Case(Selector selector, int seed) {
      Random random = new Random(seed * 7919L + selector.ordinal());
      this.selector = selector;
      this.name = selector + " with seed " + seed;
      this.graph = new ListGraph(2 + random.nextInt(5));
      for (int i = 2 + random.nextInt(6); i > 0; i--) {
        graph.edge(random.nextInt(graph.vertices), random.nextInt(graph.vertices));
      }
      this.costs = random.ints(16, 0, 12).mapToDouble(i -> i == 11 ? Double.NaN : i % 4).toArray();
      this.stateCount = 2 + random.nextInt(2);
      for (int from = 0; from < stateCount; from++) {
        for (int to = 1; to < stateCount; to++) {
          if (to == from + 1 || random.nextInt(3) > 0) {
            Direction direction = Direction.values()[Math.min(2, random.nextInt(4))];
            arcs.add(new Arc(from, to, direction, random.nextInt(20), random.nextInt(20)));
          }
        }
      }
      this.endStates = 1 + random.nextInt((1 << stateCount) - 1);
      this.compared = Compared.values()[random.nextInt(4) % 3];
      this.mode = Mode.values()[random.nextInt(4)];
      this.minHops = random.nextInt(3);
      boolean unbounded = mode.compareTo(Mode.TRAIL) > 0 && random.nextBoolean();
      this.maxHops = unbounded ? PathSearch.UNBOUNDED : minHops + random.nextInt(3);
      this.count = selector.name().endsWith("_K") ? 1 + random.nextInt(4) : 1;
      this.target = random.nextInt(3) == 0 ? PathSearch.ANYWHERE : random.nextInt(graph.vertices);
    }

    /** Whether there are paths. */
    boolean check() {
      List<Walk> all = new ArrayList<>();
      enumerate(new Walk(List.of(0), List.of(0), List.of()), all);
      List<Walk> found = search();
      assertEquals(found.size(), new HashSet<>(found).size(), name);
      assertTrue(new HashSet<>(all).containsAll(found), name);
      for (int end = 0; end < graph.vertices; end++) {
        List<Double> ranks = ranks(all, end);
        List<Double> expected =
            switch (selector) {
              case ALL -> ranks;
              case ALL_SHORTEST -> ranks.stream().filter(r -> r.equals(ranks.getFirst())).toList();
              case ANY, ANY_K, ANY_SHORTEST, SHORTEST_K, CHEAPEST_K ->
                  ranks.stream().limit(count).toList();
            };
        assertEquals(expected, ranks(found, end), name);
      }
      return !all.isEmpty();
    }

    private List<Double> ranks(List<Walk> walks, int end) {
      return walks.stream()
          .filter(walk -> walk.vertices().getLast() == end)
          .map(this::rank)
          .sorted()
          .toList();
    }

    private double rank(Walk walk) {
      return selector != Selector.CHEAPEST_K
          ? walk.rows().size()
          : IntStream.range(0, walk.rows().size())
              .mapToDouble(i -> cost(walk.rows().get(i), walk.states().get(i + 1)))
              .sum();
    }

    private double cost(long row, int state) {
      return costs[(int) row + state];
    }

    private boolean ends(int vertex, int state) {
      return (endStates >> state & 1) != 0 && (target < 0 || vertex == target);
    }

    private void enumerate(Walk walk, List<Walk> all) {
      int last = walk.vertices().getLast();
      if (!walk.obeys(mode) || walk.rows().size() > maxHops || Double.isNaN(rank(walk))) {
        return;
      }
      if (walk.rows().size() >= minHops && ends(last, walk.states().getLast())) {
        all.add(walk);
      }
      for (Arc arc : arcs) {
        for (ListGraph.Edge edge : graph.edges) {
          boolean out = arc.direction() != Direction.IN && edge.source() == last;
          boolean in = arc.direction() != Direction.OUT && edge.destination() == last;
          int next = out ? edge.destination() : edge.source();
          if ((out || in) && arc.from() == walk.states().getLast() && accepts(arc, walk, next)) {
            enumerate(walk.then(edge.row(), next, arc.to()), all);
          }
        }
      }
    }

    private boolean accepts(Arc arc, Walk walk, int next) {
      return walk.vertices().getLast() != arc.notLeft()
          && next != arc.notEntered()
          && (arc.from() == 0
              || switch (compared) {
                case NOTHING -> true;
                case START -> next != walk.vertices().getFirst() + 1;
                case PREVIOUS_EDGE -> next != walk.rows().getLast() + 1;
              });
    }

    private PatternTransition transition(Arc arc) {
      EdgeTest test =
          (edges, positions, size) -> {
            int[] kept =
                Arrays.stream(positions, 0, size)
                    .filter(edge -> edges.right(edge) != edges.row(edge, 0) + 1)
                    .toArray();
            System.arraycopy(kept, 0, positions, 0, kept.length);
            return kept.length;
          };
      return new PatternTransition(
          arc.from(),
          arc.to(),
          graph,
          EdgeFilter.of(arc.direction(), 0),
          List.of(vertex -> vertex != arc.notLeft()),
          List.of(vertex -> vertex != arc.notEntered()),
          compared == Compared.NOTHING || arc.from() == 0 ? null : test,
          switch (compared) {
            case NOTHING -> List.of();
            case START -> List.of(arc.from() == 0 ? VisitedEdges.LEFT : 0);
            case PREVIOUS_EDGE -> List.of(VisitedEdges.EDGE);
          });
    }

    private List<Walk> search() {
      PatternTopology pattern =
          new PatternTopology(graph, stateCount, arcs.stream().map(this::transition).toList());
      PathSearch search =
          new PathSearch(
              EdgeFilter.of(Direction.OUT),
              minHops,
              maxHops,
              selector,
              count,
              mode,
              number -> ends(pattern.base(number), pattern.state(number)),
              target,
              1_000_000,
              (_, row, number) -> cost(row, pattern.state(number)),
              SearchGuard.NONE);
      List<Walk> found = new ArrayList<>();
      PathIterator paths = PathFinder.open(pattern, search, pattern.start(0));
      while (paths.next() instanceof GraphPath path) {
        int[] numbers = Arrays.copyOf(path.vertices(), path.length() + 1);
        found.add(
            new Walk(
                Arrays.stream(numbers).map(pattern::base).boxed().toList(),
                Arrays.stream(numbers).map(pattern::state).boxed().toList(),
                Arrays.stream(path.edgeRows(), 0, path.length()).boxed().toList()));
      }
      return found;
    }
  }
}
