package io.phenixdb.executor.compiler;

import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.EnumSet;
import java.util.Set;

/** The input columns that an aggregate only sums. Stateless. */
final class SummedColumns {
  private static final Set<AggregateFunction> SUMMING =
      EnumSet.of(
          AggregateFunction.SUM,
          AggregateFunction.AVG,
          AggregateFunction.PARTIAL_SUM,
          AggregateFunction.COUNT);

  private SummedColumns() {}

  /** Whether sums, counts and averages of all values are all that a column is for. */
  static boolean only(PhysicalPlan.Aggregate aggregate, int column) {
    if (aggregate.groupBy().contains(column)) {
      return false;
    }
    boolean summed = false;
    for (AggregateCall call : aggregate.calls()) {
      boolean argument = call.arguments().contains(column);
      boolean sums = SUMMING.contains(call.function()) && !call.distinct();
      boolean elsewhere =
          call.filter() == column
              || call.ordering().stream().anyMatch(key -> key.column() == column);
      if (elsewhere || (argument && !sums)) {
        return false;
      }
      summed |= argument;
    }
    return summed;
  }
}
