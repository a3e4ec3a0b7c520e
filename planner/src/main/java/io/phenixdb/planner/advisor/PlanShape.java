package io.phenixdb.planner.advisor;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Objects;

/** A hash of the choices in a plan that affect its speed. Values and estimates do not count. */
public final class PlanShape {
  /** Below this estimate, every aggregation runs in the same way. */
  private static final double FEW_GROUPS = 1_000;

  private PlanShape() {}

  /** The shape of an operator with its inputs and subqueries. */
  public static int of(PhysicalPlan plan) {
    return Objects.hash(
        plan.getClass().getName(),
        TableReads.table(plan) instanceof TableDefinition table ? table.id() : 0,
        plan.notes().signatures(),
        choice(plan),
        plan.inputs().stream().map(PlanShape::of).toList(),
        SubqueryPlans.of(plan).stream().map(PlanShape::of).toList());
  }

  private static Object choice(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.HashJoin join -> join.kind().name();
      case PhysicalPlan.KeyLookupJoin join ->
          join.index() instanceof LookupIndex index ? index.description() : "";
      case PhysicalPlan.IndexScan scan -> scan.walked().findAny().isPresent();
      // The executor chooses the algorithm by the order of magnitude of the groups.
      case PhysicalPlan.Aggregate aggregate ->
          Math.getExponent(Math.max(FEW_GROUPS, aggregate.notes().estimatedRows())) / 2;
      default -> "";
    };
  }
}
