package io.phenixdb.executor.workload;

import io.phenixdb.executor.explain.OperatorProfile;
import io.phenixdb.executor.explain.QueryProfile;
import io.phenixdb.planner.advice.Footprint;
import io.phenixdb.planner.advice.PlanCost;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.physical.TableReads;
import io.phenixdb.planner.statistics.Corrections;
import io.phenixdb.planner.statistics.TableStatistics;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashMap;
import java.util.Map;

/**
 * What a profiled execution has shown of a plan.
 *
 * @param shape equal for plans with the same operators, tables and join order
 * @param cost by the rows that the operators have really returned
 * @param errors the ratios of real to estimated rows, for the filters that were estimated badly
 */
public record PlanObservation(int shape, double cost, Corrections errors) {
  private static final double TOLERANCE = 2;
  private static final double FEW_ROWS = 100;

  /**
   * Reads a profile.
   *
   * @param complete whether all rows of the result were read
   */
  static PlanObservation of(
      PhysicalPlan plan, QueryProfile profile, boolean complete, TableStatistics statistics) {
    Map<Long, Double> errors = new HashMap<>();
    collect(plan, profile, complete, errors);
    double cost = new PlanCost(statistics, operator -> rows(operator, profile)).of(plan);
    return new PlanObservation(shapeOf(plan), cost, new Corrections(errors));
  }

  static int shapeOf(PhysicalPlan plan) {
    return Footprint.operators(plan).stream()
        .map(operator ->
            operator.getClass().getSimpleName()
                + (TableReads.table(operator) instanceof TableDefinition table ? table.id() : 0))
        .toList()
        .hashCode();
  }

  /** Whether a plan has a filter whose estimate can be corrected. */
  static boolean hasFilter(PhysicalPlan plan) {
    return isFilteredScan(plan) || plan.inputs().stream().anyMatch(PlanObservation::hasFilter);
  }

  private static boolean isFilteredScan(PhysicalPlan plan) {
    return (plan instanceof PhysicalPlan.SegmentScan || plan instanceof PhysicalPlan.IndexScan)
        && plan.notes().signature() != 0;
  }

  /**
   * A limit or a join's runtime filter can cut the rows of a scan short. Such a count still proves
   * an estimate too low, but not too high.
   */
  private static void collect(
      PhysicalPlan plan, QueryProfile profile, boolean complete, Map<Long, Double> errors) {
    if (isFilteredScan(plan) && profile.find(plan) != null) {
      double real = Math.max(1, rows(plan, profile));
      double estimate = plan.notes().estimatedRows();
      boolean stopsEarly = plan instanceof PhysicalPlan.IndexScan scan && scan.order() != null;
      if (Math.max(real, estimate) >= FEW_ROWS
          && (real > estimate * TOLERANCE
              || (complete && !stopsEarly && estimate > real * TOLERANCE))) {
        errors.merge(plan.notes().signature(), real / estimate, (a, b) -> Math.sqrt(a * b));
      }
    }
    switch (plan) {
      case PhysicalPlan.HashJoin join -> {
        collect(join.left(), profile, false, errors);
        collect(join.right(), profile, true, errors);
      }
      case PhysicalPlan.Project _,
          PhysicalPlan.Filter _,
          PhysicalPlan.Aggregate _,
          PhysicalPlan.Sort _ ->
          collect(plan.inputs().getFirst(), profile, complete, errors);
      default -> plan.inputs().forEach(input -> collect(input, profile, false, errors));
    }
  }

  private static double rows(PhysicalPlan plan, QueryProfile profile) {
    OperatorProfile counts = profile.find(plan);
    return counts == null ? 0 : (double) counts.rows() / Math.max(1, counts.opens());
  }
}
