package io.phenixdb.executor.monitor.workload;

import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.catalog.statistics.Corrections;
import io.phenixdb.planner.catalog.statistics.TableStatistics;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.plan.physical.PhysicalPlan;

/**
 * The measurements of a plan from one profiled execution.
 *
 * @param cost by the corrected estimates. The real counts would not be comparable with the
 *     estimates of another plan, because runtime filters reduce them.
 * @param errors the ratios of real to estimated rows, for the badly estimated filters and joins
 */
public record PlanObservation(double cost, Corrections errors) {
  /** An execution that handles fewer rows is not analysed, and counts as free. */
  private static final long FEW_ROWS = 5_000;

  /**
   * Reads a profile.
   *
   * @param complete whether all rows of the result were read
   */
  static PlanObservation of(
      PhysicalPlan plan, QueryProfile profile, boolean complete, TableStatistics statistics) {
    if (profile.rowsHandled() < FEW_ROWS) {
      return new PlanObservation(0, Corrections.NONE);
    }
    EstimateErrors errors = new EstimateErrors(profile, statistics);
    Corrections found = dependsOnJoinOrder(plan) ? Corrections.NONE : errors.of(plan, complete);
    return new PlanObservation(new PlanCost(statistics, errors::correctedRows).of(plan), found);
  }

  /** Without ORDER BY, another plan would make a LIMIT return other rows. */
  private static boolean dependsOnJoinOrder(PhysicalPlan plan) {
    return Footprint.operators(plan).stream()
        .anyMatch(operator -> operator instanceof PhysicalPlan.Limit && joinsUnsorted(operator));
  }

  private static boolean joinsUnsorted(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.HashJoin _, PhysicalPlan.KeyLookupJoin _, PhysicalPlan.NestedLoopJoin _ ->
          true;
      case PhysicalPlan.Sort _ -> false;
      default -> plan.inputs().stream().anyMatch(PlanObservation::joinsUnsorted);
    };
  }
}
