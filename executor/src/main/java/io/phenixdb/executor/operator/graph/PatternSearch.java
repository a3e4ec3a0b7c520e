package io.phenixdb.executor.operator.graph;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.GraphTopology;
import io.phenixdb.storage.index.pgm.path.EdgeTest;
import io.phenixdb.storage.index.pgm.path.PathFinder;
import io.phenixdb.storage.index.pgm.path.PathIterator;
import io.phenixdb.storage.index.pgm.path.PatternTopology;
import io.phenixdb.storage.index.pgm.path.PatternTransition;
import io.phenixdb.storage.index.pgm.path.VertexCondition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Searches for paths of several edges: over the graph times the states of their automaton. */
final class PatternSearch {
  /** The vertices that one search has met serve the next, up to this much memory. */
  private static final long MOST_KEPT_BYTES = 2 << 20;

  /** The transitions say which edges are followed. */
  static final EdgeFilter UNUSED = EdgeFilter.of(EdgeFilter.Direction.OUT);

  private final PathAutomaton.States states;
  private final PathFinding finding;

  /** The part of the graph that the user may see. */
  private final GraphTopology permitted;

  private final EdgeTests edges;
  private final List<VertexCondition> checks = new ArrayList<>();
  private final int[] hopOfState;

  /** For each state the checks that a vertex must pass however a path goes on from it. */
  private final Map<Integer, Set<Integer>> entryChecks = new HashMap<>();

  /** For each state the ways in which a path may end there. */
  private final List<List<Ending>> ends = new ArrayList<>();

  /** Whether what an edge leads to depends on the row of the input. */
  private final boolean readsInput;

  private List<PatternTransition> transitions;

  /** Null until a search needs it. */
  private @Nullable PatternTopology topology;

  /** Conditions on the last vertex, and a test of what the path remembers, if there is one. */
  private record Ending(List<VertexCondition> checks, @Nullable EdgeTest test) {
    boolean accepts(PatternTopology topology, int number) {
      for (VertexCondition check : checks) {
        if (!check.accepts(topology.base(number))) {
          return false;
        }
      }
      return test == null || topology.endsAt(number, test);
    }
  }

  PatternSearch(
      PathAutomaton automaton,
      boolean reverse,
      PathProgram program,
      PathFinding finding,
      ElementComparison comparison) {

    this.states = automaton.states(reverse);
    this.finding = finding;
    GraphTopology graph = finding.topology();
    this.hopOfState = new int[states.count()];
    for (List<PathProgram.Step> tables : program.checks()) {
      checks.add(finding.vertexSteps(tables));
    }
    for (PathAutomaton.Transition transition : states.transitions()) {
      hopOfState[transition.to()] = transition.hop();
      addExit(transition.from(), transition.checks());
    }
    states.ends().forEach(end -> addExit(end.state(), end.checks()));
    this.permitted =
        automaton.policyCheck() instanceof Integer policies
            ? new PermittedGraph(graph, checks.get(policies))
            : graph;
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
                  exitChecks(end.state(), end.checks()),
                  compared.isEmpty() ? null : EdgeTests.inTurn(compared)));
    }
    this.readsInput = !program.given().isEmpty();
  }

  private void addExit(int state, Set<Integer> exitChecks) {
    entryChecks
        .computeIfAbsent(state, _ -> new TreeSet<>(state == 0 ? Set.of() : exitChecks))
        .retainAll(exitChecks);
  }

  private Set<Integer> entryChecks(int state) {
    return entryChecks.getOrDefault(state, Set.of());
  }

  /** Those of some checks that were not made when the state was entered. */
  private List<VertexCondition> exitChecks(int state, Set<Integer> positions) {
    return positions.stream()
        .filter(position -> !entryChecks(state).contains(position))
        .sorted()
        .map(checks::get)
        .toList();
  }

  private List<PatternTransition> transitions() {
    return states.transitions().stream()
        .map(transition ->
            new PatternTransition(
                transition.from(),
                transition.to(),
                finding.steps(transition.hop()).restrict(permitted),
                edges.edges(transition),
                exitChecks(transition.from(), transition.checks()),
                entryChecks(transition.to()).stream().map(checks::get).toList(),
                edges.test(transition),
                transition.remembered()))
        .toList();
  }

  /** Says where the next paths begin. */
  void begin(int[] sources) {
    if (permitted instanceof PermittedGraph secured) {
      int[] present = Arrays.stream(sources).filter(source -> source >= 0).toArray();
      secured.permitted().meet(present, 0, present.length);
    }
    if (edges.begin(sources.length)) {
      transitions = transitions();
      topology = null;
    }
  }

  /** The paths from a vertex. */
  PathIterator open(int source, @Nullable IntPredicate destination, int target) {
    if (!permitted.isVisible(source)) {
      return PathIterator.NONE;
    }
    if (topology == null || readsInput || topology.memoryBytes() > MOST_KEPT_BYTES) {
      topology = new PatternTopology(permitted, states.count(), transitions);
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
    return PathFinder.open(own, finding.search(0, UNUSED, ending, target), own.start(source));
  }

  int base(int number) {
    return requireNonNull(topology).base(number);
  }

  int hop(int number) {
    return hopOfState[requireNonNull(topology).state(number)];
  }
}
