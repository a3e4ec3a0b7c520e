package io.phenixdb.planner.plan.physical;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.runtime.protocol.NotSent;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A path pattern of several edges as a finite automaton: a path begins in state 0 and follows one
 * transition an edge.
 *
 * @param forward the states of a search from the pattern's start, or null where the comparisons do
 *     not allow it
 * @param backward the states of a search from the pattern's end, or null; one of the two is there
 * @param checks conditions on vertices, by position
 * @param comparisons conditions on several elements of a path, by position
 * @param policyCheck position of the check that holds the row policies of the vertex tables, or
 *     null without any. A search sees only the vertices that pass it. Searches run at the
 *     coordinator, so no other node needs it.
 */
public record PathAutomaton(
    @Nullable States forward,
    @Nullable States backward,
    List<VertexCheck> checks,
    List<Comparison> comparisons,
    @NotSent @Nullable Integer policyCheck) {
  public PathAutomaton {
    checks = List.copyOf(checks);
    comparisons = List.copyOf(comparisons);
  }

  /** The states of a search from one of the ends. */
  public States states(boolean reverse) {
    return Objects.requireNonNull(reverse ? backward : forward);
  }

  /**
   * The states of a search.
   *
   * @param count states are {@code 0 .. count - 1}
   * @param ends the states in which a path may end
   */
  public record States(int count, List<Transition> transitions, List<End> ends) {
    public States {
      transitions = List.copyOf(transitions);
      ends = List.copyOf(ends);
    }
  }

  /**
   * One edge of a path.
   *
   * @param checks positions of the checks that the vertex which is left must pass
   * @param steps positions among the steps of the specification
   * @param hop the edge pattern, counted in the order of the text; a state is entered by one hop
   * @param tests comparisons that the edge must pass
   * @param remembered the elements that later comparisons read: places of {@code VisitedEdges}
   */
  public record Transition(
      int from,
      int to,
      Set<Integer> checks,
      List<Integer> steps,
      EdgeFilter.Direction direction,
      int hop,
      List<Test> tests,
      List<Integer> remembered) {
    public Transition {
      checks = Set.copyOf(checks);
      steps = List.copyOf(steps);
      tests = List.copyOf(tests);
      remembered = List.copyOf(remembered);
    }
  }

  /** A state in which a path may end, at a vertex that passes some checks and comparisons. */
  public record End(int state, Set<Integer> checks, List<Test> tests) {
    public End {
      checks = Set.copyOf(checks);
      tests = List.copyOf(tests);
    }
  }

  /**
   * A condition on a vertex.
   *
   * @param tables the vertex tables that it may be of, each with a condition or none
   */
  public record VertexCheck(List<PathSpecification.Step> tables) {
    public VertexCheck {
      tables = List.copyOf(tables);
    }
  }

  /**
   * A comparison at one place of the path.
   *
   * @param comparison position among the comparisons
   * @param places where each of the compared elements is found there: places of {@code
   *     VisitedEdges}
   */
  public record Test(int comparison, List<Integer> places) {
    public Test {
      places = List.copyOf(places);
    }
  }

  /** What elements of a path must have to do with each other. */
  public sealed interface Comparison {}

  /** Two elements are one and the same, or are not. */
  @WireName("Identity")
  public record Identity(boolean same) implements Comparison {}

  /**
   * A condition is true.
   *
   * @param values what it reads of the elements, as its first columns
   * @param given positions among the given values of the expansion, as its other columns
   */
  @WireName("Condition")
  public record Condition(List<ElementValue> values, List<Integer> given, Expression condition)
      implements Comparison {
    public Condition {
      values = List.copyOf(values);
      given = List.copyOf(given);
    }
  }

  /**
   * A value that a condition reads of an element.
   *
   * @param element position among the compared elements
   * @param tables for each table that the element may be of, the value as the step's condition
   */
  public record ElementValue(int element, List<PathSpecification.Step> tables, DataType type) {
    public ElementValue {
      tables = List.copyOf(tables);
    }
  }
}
