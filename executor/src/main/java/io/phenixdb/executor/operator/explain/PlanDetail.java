package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanNotes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is shown of a plan beside its operators.
 *
 * @param profile what a run measured, or null for a plan that was not run
 * @param verbose whether to show cost and output columns too
 * @param estimates whether to show the planner's estimates and remarks
 */
public record PlanDetail(@Nullable QueryProfile profile, boolean verbose, boolean estimates) {
  private static final PlanNotes UNKNOWN = new PlanNotes(Double.NaN, Double.NaN, List.of());

  /** All that is known. */
  public static PlanDetail of(@Nullable QueryProfile profile, boolean verbose) {
    return new PlanDetail(profile, verbose, true);
  }

  /** Nothing that depends on the rows of tables. */
  public static PlanDetail withoutFigures(boolean verbose) {
    return new PlanDetail(null, verbose, false);
  }

  /** The notes of an operator, as far as they are shown. */
  public PlanNotes notes(PhysicalPlan plan) {
    return estimates ? plan.notes() : UNKNOWN;
  }
}
