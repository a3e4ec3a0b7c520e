package io.phenixdb.executor.connection.learning;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.TracedQuery;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A compiled {@link TracedQuery}. Immutable.
 *
 * @param width the number of the query's own columns
 * @param policies by table id
 */
public record TracedPlan(
    CompiledPlan plan, int width, List<TracedQuery.Source> sources, Map<Long, Policy> policies) {

  /** Which rows of a table the user may see: a condition over some of its ordinals. */
  public record Policy(Evaluator condition, int[] columns) {}

  /** The second plan of a query; null if it has none. */
  public static @Nullable TracedPlan of(PlannedStatement.Query query, PlanRunner runner) {
    if (!(query.traced() instanceof TracedQuery traced)) {
      return null;
    }
    Map<Long, Policy> policies = new HashMap<>();
    traced
        .policies()
        .forEach((tableId, condition) -> {
          List<Integer> read = List.copyOf(ColumnPositions.of(condition));
          policies.put(
              tableId,
              new Policy(
                  runner.compile(ColumnPositions.moved(condition, read::indexOf)),
                  read.stream().mapToInt(Integer::intValue).toArray()));
        });
    return new TracedPlan(
        runner.compile(traced.plan()), query.columns().size(), traced.sources(), policies);
  }
}
