package io.phenixdb.planner.plan.physical;

import java.util.List;

/** Detects queries whose result depends only on the rows of their tables. Stateless. */
public final class RepeatableRows {
  private RepeatableRows() {}

  /** Whether a plan gives the same rows for the same tables, at any time and to anyone. */
  public static boolean of(PhysicalPlan plan) {
    List<Integer> read =
        switch (plan) {
          case PhysicalPlan.SegmentScan scan -> scan.tableColumns();
          case PhysicalPlan.IndexScan index -> index.scan().tableColumns();
          case PhysicalPlan.KeyLookup lookup -> lookup.tableColumns();
          case PhysicalPlan.KeyLookupJoin join -> join.tableColumns();
          default -> List.of();
        };
    return !(plan instanceof PhysicalPlan.TextSearch)
        && !(plan instanceof PhysicalPlan.ForeignScan)
        && read.stream().allMatch(column -> column >= 0)
        && SubqueryPlans.expressions(plan)
            .allMatch(expression -> expression == null || Immutability.isImmutable(expression))
        && plan.inputs().stream().allMatch(RepeatableRows::of);
  }
}
