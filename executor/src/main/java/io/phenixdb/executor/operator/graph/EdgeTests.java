package io.phenixdb.executor.operator.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathAutomaton.Test;
import io.phenixdb.planner.plan.physical.PathAutomaton.Transition;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.EdgeTest;
import io.phenixdb.storage.index.pgm.path.PatternTopology;
import io.phenixdb.storage.index.pgm.path.PatternTransition;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The edges that the transitions of a pattern follow, with the tests that they must pass.
 *
 * <p>A test of an edge and its ends is asked for the edges that paths meet. Once paths have begun
 * at a good part of the graph's vertices, it is asked for all edges together instead, and the
 * search follows the accepted ones like those of any other condition.
 */
final class EdgeTests {
  /** Paths start at a large part of the graph if they start at one vertex in this many. */
  private static final int GOOD_PART = 8;

  private static final int CHUNK = 1024;

  private final PathAutomaton automaton;
  private final PathFinding finding;
  private final GraphTopology graph;
  private final Map<Integer, EdgeFilter> filters = new HashMap<>();
  private final Map<Test, EdgeTest> tests = new HashMap<>();
  private final Map<List<Test>, EdgeTest> together = new HashMap<>();

  /** The edges of a hop that pass the tests of an edge; there once all edges were asked. */
  private final Map<Tested, EdgeFilter> accepted = new HashMap<>();

  private final List<Transition> transitions;
  private long begun;

  /** The edges of a hop with the tests of an edge and its ends that they must pass. */
  private record Tested(int hop, List<Test> tests) {}

  EdgeTests(
      PathAutomaton automaton,
      PathAutomaton.States states,
      PathProgram program,
      PathFinding finding,
      GraphTopology graph,
      ElementComparison comparison) {
    this.automaton = automaton;
    this.finding = finding;
    this.graph = graph;
    for (Transition transition : states.transitions()) {
      filters.computeIfAbsent(
          transition.hop(), hop -> finding.steps(hop).edges(transition.direction()));
      for (Test test : transition.tests()) {
        tests.computeIfAbsent(
            test,
            key -> {
              EdgeTest made = comparison.test(automaton, program, key);
              return isOfEdge(key) ? new KnownEdges(made, finding.edgeTables()) : made;
            });
      }
    }
    this.transitions = states.transitions();
  }

  /** The tests that can be evaluated for all edges at once. */
  private List<Tested> ofAllEdges() {
    return transitions.stream()
        .filter(transition -> transition.direction() != EdgeFilter.Direction.ANY)
        .map(this::tested)
        .filter(tested -> !tested.tests().isEmpty())
        .distinct()
        .toList();
  }

  private Tested tested(Transition transition) {
    return new Tested(
        transition.hop(), transition.tests().stream().filter(this::isOfEdge).toList());
  }

  /** Whether a test reads an edge and its ends alone. */
  private boolean isOfEdge(Test test) {
    return test.places().stream().allMatch(place -> place < 0)
        && automaton.comparisons().get(test.comparison()) instanceof PathAutomaton.Condition read
        && read.given().isEmpty();
  }

  /** The edges that a transition follows. */
  EdgeFilter edges(Transition transition) {
    EdgeFilter known = accepted.isEmpty() ? null : accepted.get(tested(transition));
    return known == null ? filters.getOrDefault(transition.hop(), PatternSearch.UNUSED) : known;
  }

  /** What they must pass besides; null for nothing. */
  @Nullable EdgeTest test(Transition transition) {
    List<Test> left =
        !accepted.isEmpty() && accepted.containsKey(tested(transition))
            ? transition.tests().stream().filter(test -> !isOfEdge(test)).toList()
            : transition.tests();
    return left.isEmpty() ? null : all(left);
  }

  private EdgeTest all(List<Test> conjuncts) {
    return together.computeIfAbsent(
        conjuncts,
        key -> inTurn(key.stream().map(test -> requireNonNull(tests.get(test))).toList()));
  }

  /** One test after the other, each of the edges that those before it accept. */
  static EdgeTest inTurn(List<EdgeTest> tests) {
    return (edges, positions, count) -> {
      int left = count;
      for (EdgeTest test : tests) {
        left = test.accept(edges, positions, left);
      }
      return left;
    };
  }

  /** Tells that paths will begin at vertices; true when what transitions follow has changed. */
  boolean begin(int vertices) {
    boolean before = begun * GOOD_PART >= graph.vertexLimit();
    begun += vertices;
    if (before || begun * GOOD_PART < graph.vertexLimit()) {
      return false;
    }
    try {
      ofAllEdges().forEach(tested -> accepted.put(tested, accepted(tested)));
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      accepted.clear(); // the condition fails for some edge, which paths perhaps never meet
    }
    return !accepted.isEmpty();
  }

  private EdgeFilter accepted(Tested tested) {
    EdgeFilter edges = filters.getOrDefault(tested.hop(), PatternSearch.UNUSED);
    Map<Integer, RowFilter> rows = new HashMap<>();
    Map<Integer, RowIdSet> sets = new HashMap<>();
    for (int table : edges.edgeTables()) {
      RowIdSet set = new RowIdSet();
      sets.put(table, set);
      rows.put(table, set);
    }
    PatternTransition step =
        new PatternTransition(
            0,
            1,
            finding.steps(tested.hop()).restrict(graph),
            edges,
            List.of(),
            List.of(),
            all(tested.tests()),
            List.of());
    Expansion found = new Expansion();
    int[] vertices = new int[CHUNK];
    for (int vertex = 0; vertex < graph.vertexLimit(); ) {
      finding.checkCancelled();
      PatternTopology pattern = new PatternTopology(graph, 2, List.of(step));
      int count = 0;
      for (; count < CHUNK && vertex < graph.vertexLimit(); vertex++) {
        if (graph.isVisible(vertex)) {
          vertices[count++] = pattern.start(vertex);
        }
      }
      found.clear();
      pattern.expand(vertices, count, PatternSearch.UNUSED, found);
      for (int edge = 0; edge < found.count(); edge++) {
        RowIdSet set = sets.get(found.edgeTables()[edge]);
        if (set != null) {
          set.add(found.edgeRows()[edge]);
        }
      }
    }
    return new EdgeFilter(edges.edgeTables(), edges.direction(), rows);
  }
}
