package io.phenixdb.executor.operator.graph;

import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.storage.engine.read.GraphReader;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.EdgeTest;
import io.phenixdb.storage.index.pgm.path.PathFinder;
import io.phenixdb.storage.index.pgm.path.PathIterator;
import io.phenixdb.storage.index.pgm.path.PatternTopology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Searches for paths of several edges: over the graph times the states of their automaton. */
final class PatternSearch {
  /** The vertices that one search has met serve the next, up to this much memory. */
  private static final long MOST_KEPT_BYTES = 2 << 20;

  /** The transitions say which edges are followed. */
  static final EdgeFilter UNUSED = EdgeFilter.of(EdgeFilter.Direction.OUT);

  private final PathAutomaton automaton;
  private final PathAutomaton.States states;
  private final PathFinding finding;
  private final GraphReader graph;

  /** The part of the graph that the user may see. */
  private final GraphTopology permitted;

  private final EdgeTests edges;
  private final List<IntPredicate> checks = new ArrayList<>();
  private final int[] hopOfState;
  private final Map<Integer, List<Integer>> stepsOfHop = new HashMap<>();

  /** For each state the ways in which a path may end there. */
  private final List<List<Ending>> ends = new ArrayList<>();

  /** Whether what an edge leads to depends on the row of the input. */
  private final boolean readsInput;

  private List<PatternTopology.Transition> transitions;
  private PatternTopology topology;

  /** Conditions on the last vertex, and on what the path remembers; null for none. */
  private record Ending(@Nullable IntPredicate vertex, @Nullable EdgeTest test) {
    boolean accepts(PatternTopology topology, int number) {
      return (vertex == null || vertex.test(topology.base(number)))
          && (test == null || topology.endsAt(number, test));
    }
  }

  PatternSearch(
      PathAutomaton automaton,
      boolean reverse,
      PathProgram program,
      PathFinding finding,
      ElementComparison comparison) {
    this.automaton = automaton;
    this.states = automaton.states(reverse);
    this.finding = finding;
    this.graph = finding.graph();
    this.hopOfState = new int[states.count()];
    for (List<PathProgram.Step> tables : program.checks()) {
      checks.add(check(tables));
    }
    for (PathAutomaton.Transition transition : states.transitions()) {
      hopOfState[transition.to()] = transition.hop();
      stepsOfHop.put(transition.hop(), transition.steps());
    }
    this.permitted =
        automaton.policyCheck() instanceof Integer policies
            ? new PermittedGraph(graph.topology(), checks.get(policies))
            : graph.topology();
    this.edges = new EdgeTests(automaton, states, program, finding, permitted, comparison);
    this.transitions = transitions();
    for (int state = 0; state < states.count(); state++) {
      ends.add(new ArrayList<>());
    }
    for (PathAutomaton.End end : states.ends()) {
      List<EdgeTest> compared =
          end.tests().stream().map(test -> comparison.test(automaton, program, test)).toList();
      ends.get(end.state())
          .add(
              new Ending(
                  all(end.checks()), compared.isEmpty() ? null : EdgeTests.inTurn(compared)));
    }
    this.readsInput = !program.given().isEmpty();
    this.topology = newTopology();
  }

  private List<PatternTopology.Transition> transitions() {
    return states.transitions().stream()
        .map(transition ->
            new PatternTopology.Transition(
                transition.from(),
                transition.to(),
                edges.edges(transition),
                all(transition.checks()),
                edges.test(transition),
                transition.remembered()))
        .toList();
  }

  private PatternTopology newTopology() {
    return new PatternTopology(permitted, states.count(), transitions);
  }

  private IntPredicate check(List<PathProgram.Step> tables) {
    Map<Integer, ElementRows> rows = new HashMap<>();
    tables.forEach(step -> rows.put(step.table(), finding.vertexRows(step)));
    return vertex -> {
      ElementRows accepted = rows.get(graph.vertexTable(vertex));
      if (accepted == null || accepted.accepted() == null) {
        return accepted != null;
      }
      long[] row = new long[1];
      graph.vertexRows(new int[] {vertex}, 1, row);
      return accepted.accepts(row[0]);
    };
  }

  /** Whether a vertex passes all of some checks; null for none. */
  private @Nullable IntPredicate all(Set<Integer> positions) {
    IntPredicate result = null;
    for (int position : positions) {
      IntPredicate next = checks.get(position);
      result = result == null ? next : result.and(next);
    }
    return result;
  }

  /** Says where the next paths begin. */
  void begin(int[] sources) {
    if (edges.begin(sources.length)) {
      transitions = transitions();
      topology = newTopology();
    }
  }

  /** The paths from a vertex. */
  PathIterator open(int source, @Nullable IntPredicate destination, int target) {
    if (!permitted.isVisible(source)) {
      return PathIterator.NONE;
    }
    if (readsInput || topology.memoryBytes() > MOST_KEPT_BYTES) {
      topology = newTopology();
    }
    PatternTopology own = topology;
    IntPredicate ending =
        number -> {
          int vertex = own.base(number);
          if (destination != null && !destination.test(vertex)) {
            return false;
          }
          for (Ending end : ends.get(own.state(number))) {
            if (end.accepts(own, number)) {
              return true;
            }
          }
          return false;
        };
    return PathFinder.open(own, finding.search(0, UNUSED, ending, target), 0, own.start(source));
  }

  int base(int number) {
    return topology.base(number);
  }

  int hop(int number) {
    return hopOfState[topology.state(number)];
  }

  List<Integer> steps(int hop) {
    return stepsOfHop.getOrDefault(hop, List.of());
  }
}
