package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.Quantifier;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathAutomaton.Transition;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.pgm.path.VisitedEdges;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Makes the automaton of a shape (Glushkov's construction: a state for each edge, repetitions
 * written out, without empty transitions). A check on a vertex waits in the states before it until
 * an edge leaves the vertex or the path ends there. Used once.
 */
final class AutomatonBuilder {
  private static final int MAX_STATES = 1_000;
  private static final int MAX_TRANSITIONS = 20_000;

  /**
   * A state that the path may be in.
   *
   * @param checks that its vertex has still to pass
   * @param named the compared elements that its vertex has become since it was reached
   */
  private record Front(int state, Set<Integer> checks, Set<ElementVariable> named) {
    Front with(Set<Integer> moreChecks, Set<ElementVariable> moreNamed) {
      Set<Integer> allChecks = new HashSet<>(checks);
      allChecks.addAll(moreChecks);
      Set<ElementVariable> allNamed = new HashSet<>(named);
      allNamed.addAll(moreNamed);
      return new Front(state, allChecks, allNamed);
    }
  }

  /** An edge pattern that leads from a front to a state. */
  private record Link(Front from, int to, PathShape.Hop hop) {}

  private final Function<PathShape.Hop, List<Integer>> steps;
  private final ToIntFunction<ElementVariable> check;
  private final SqlNode place;
  private final PathShape shape;
  private final PathMemory memory;
  private final List<Link> links = new ArrayList<>();

  /** The hop that leads to each state; null for the first. */
  private final List<PathShape.@Nullable Hop> entered = new ArrayList<>();

  private int loops;

  /**
   * A builder.
   *
   * @param steps the positions of a hop's steps
   * @param check the position of a vertex's check, -1 when it needs none
   */
  AutomatonBuilder(
      PathShape shape,
      Function<PathShape.Hop, List<Integer>> steps,
      ToIntFunction<ElementVariable> check,
      SqlNode place) {
    this.shape = shape;
    this.memory = new PathMemory(shape);
    this.steps = steps;
    this.check = check;
    this.place = place;
    this.entered.add(null);
  }

  /** The states of a search from the shape's left; null where comparisons need more than it has. */
  PathAutomaton.@Nullable States build() {
    if (!memory.incomplete().isEmpty()) {
      return null;
    }
    List<Front> fronts = List.of(new Front(0, Set.of(), compared(shape.left())));
    for (int i = 0; i < shape.parts().size(); i++) {
      if (i > 0) {
        fronts = pass(fronts, shape.between().get(i - 1));
      }
      fronts = repeat(shape.parts().get(i), fronts);
    }
    List<PathAutomaton.End> ends = fronts.stream().map(this::end).distinct().toList();
    List<Transition> transitions = links.stream().map(this::transition).toList();
    return new PathAutomaton.States(entered.size(), transitions, ends);
  }

  private Set<ElementVariable> compared(ElementVariable element) {
    return memory.isCompared(element) ? Set.of(element) : Set.of();
  }

  /** The vertices of the fronts are a vertex of the pattern, too. */
  private List<Front> pass(List<Front> fronts, ElementVariable vertex) {
    return fronts.stream().map(front -> front.with(checks(vertex), compared(vertex))).toList();
  }

  private Set<Integer> checks(@Nullable ElementVariable vertex) {
    int position = vertex == null ? -1 : check.applyAsInt(vertex);
    return position < 0 ? Set.of() : Set.of(position);
  }

  private List<Front> repeat(PathShape.Part part, List<Front> starts) {
    Quantifier quantifier = part.quantifier();
    List<Front> fronts = starts;
    boolean loopIsRequired = quantifier.isUnbounded() && quantifier.minimum() > 0;
    for (int i = loopIsRequired ? 1 : 0; i < quantifier.minimum(); i++) {
      fronts = once(part, fronts);
    }
    if (loopIsRequired) {
      return loop(part, fronts);
    }
    List<Front> ends = new ArrayList<>(fronts);
    if (quantifier.isUnbounded()) {
      ends.addAll(loop(part, fronts));
      return ends;
    }
    for (int i = quantifier.minimum(); i < quantifier.maximum(); i++) {
      fronts = once(part, fronts);
      ends.addAll(fronts);
    }
    return ends;
  }

  private List<Front> once(PathShape.Part part, List<Front> starts) {
    ElementVariable first = part.hops().getFirst().before();
    List<Front> fronts = first == null ? starts : pass(starts, first);
    for (PathShape.Hop hop : part.hops()) {
      int state = newState(hop);
      for (Front front : fronts) {
        add(new Link(front, state, hop));
      }
      fronts = List.of(new Front(state, checks(hop.after()), Set.of()));
    }
    return fronts;
  }

  /** One or more repetitions: the edges into one copy of the part start from its end as well. */
  private List<Front> loop(PathShape.Part part, List<Front> starts) {
    int entry = -1 - loops++;
    int from = links.size();
    List<Front> ends = once(part, List.of(new Front(entry, Set.of(), Set.of())));
    List<Link> made = new ArrayList<>(links.subList(from, links.size()));
    links.subList(from, links.size()).clear();
    for (Link link : made) {
      if (link.from().state() != entry) {
        add(link);
        continue;
      }
      List<Front> sources = new ArrayList<>(starts);
      sources.addAll(ends);
      for (Front source : sources) {
        Front front = source.with(link.from().checks(), link.from().named());
        add(new Link(front, link.to(), link.hop()));
      }
    }
    return ends;
  }

  private void add(Link link) {
    links.add(link);
    if (links.size() > MAX_TRANSITIONS) {
      throw tooComplex();
    }
  }

  private int newState(PathShape.Hop hop) {
    if (entered.size() == MAX_STATES) {
      throw tooComplex();
    }
    entered.add(hop);
    return entered.size() - 1;
  }

  private Transition transition(Link link) {
    PathShape.Hop hop = link.hop();
    ToIntFunction<ElementVariable> placeOf =
        element ->
            element == hop.edge()
                ? VisitedEdges.EDGE
                : element == hop.after() ? VisitedEdges.RIGHT : placeAt(element, link);
    return new Transition(
        link.from().state(),
        link.to(),
        link.from().checks(),
        steps.apply(hop),
        hop.direction(),
        hop.number(),
        tests(memory.completed(hop, link.from().named()), placeOf),
        memory.remembered(hop).stream().map(placeOf::applyAsInt).toList());
  }

  private PathAutomaton.End end(Front front) {
    Front last = front.with(Set.of(), compared(shape.right()));
    return new PathAutomaton.End(
        front.state(),
        front.checks(),
        tests(memory.completedAtEnd(last.named()), element -> placeBefore(element, last)));
  }

  private List<PathAutomaton.Test> tests(
      List<Integer> comparisons, ToIntFunction<ElementVariable> placeOf) {
    List<PathAutomaton.Test> tests = new ArrayList<>();
    for (int comparison : comparisons) {
      List<ElementVariable> elements = shape.comparisons().get(comparison).elements();
      tests.add(
          new PathAutomaton.Test(comparison, elements.stream().map(placeOf::applyAsInt).toList()));
    }
    return tests;
  }

  /** A repetition begins by taking the edges of the one before it as the previous ones. */
  private int placeAt(ElementVariable element, Link link) {
    if (element.previousOf instanceof ElementVariable edge) {
      List<PathShape.Hop> hops =
          shape.parts().stream()
              .filter(part -> part.hops().contains(link.hop()))
              .findFirst()
              .orElseThrow()
              .hops();
      if (link.hop().equals(hops.getFirst())) {
        return hops.getLast().equals(entered.get(link.from().state()))
            ? placeBefore(edge, link.from())
            : VisitedEdges.NO_EDGE;
      }
    }
    return placeBefore(element, link.from());
  }

  /** Where an element is found that was met before an edge: at the vertex left, or remembered. */
  private int placeBefore(ElementVariable element, Front front) {
    PathShape.Hop last = entered.get(front.state());
    if (last == null || front.named().contains(element) || element == last.after()) {
      return VisitedEdges.LEFT;
    }
    return memory.remembered(last).indexOf(element);
  }

  private RuntimeException tooComplex() {
    return StatementErrors.at(
        place,
        SqlState.STATEMENT_TOO_COMPLEX,
        "the path pattern has more than "
            + MAX_STATES
            + " edges with its repetitions written out; lower the bounds of its quantifiers");
  }
}
