package io.phenixdb.executor.operator.graph;

import io.phenixdb.executor.expression.Evaluator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The compiled expressions of a path expansion.
 *
 * @param steps edge tables that may be followed, as in the specification
 * @param checks conditions on vertices, as in the automaton; empty without one
 * @param comparisons of elements, as in the automaton
 * @param given what the comparisons read of the input
 * @param values for each output the values that it aggregates; empty for others
 */
public record PathProgram(
    List<Step> steps,
    List<List<Step>> checks,
    List<Comparison> comparisons,
    List<Evaluator> given,
    List<List<Step>> values) {
  public PathProgram {
    steps = List.copyOf(steps);
    checks = List.copyOf(checks);
    comparisons = List.copyOf(comparisons);
    given = List.copyOf(given);
    values = List.copyOf(values);
  }

  /**
   * An element table with expressions over some of its columns.
   *
   * @param columns ordinals that the expressions read
   * @param condition BOOLEAN, a value to aggregate, or null
   * @param cost DOUBLE, or null
   */
  public record Step(
      int table, List<Integer> columns, @Nullable Evaluator condition, @Nullable Evaluator cost) {
    public Step {
      columns = List.copyOf(columns);
    }
  }

  /**
   * The condition of a comparison; both are empty for one of identity.
   *
   * @param values for each value that it reads, the tables that its element may be of
   * @param condition over the values
   */
  public record Comparison(List<List<Step>> values, @Nullable Evaluator condition) {
    public Comparison {
      values = List.copyOf(values);
    }
  }
}
