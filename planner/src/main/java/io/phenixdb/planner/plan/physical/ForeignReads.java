package io.phenixdb.planner.plan.physical;

/**
 * Detects plans that read foreign tables. They depend on the remote sources, so they are not
 * cached.
 */
public final class ForeignReads {
  private ForeignReads() {}

  /** Whether a plan reads a foreign table. */
  public static boolean in(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.ForeignScan
        || SubqueryPlans.of(plan).stream().anyMatch(ForeignReads::in)
        || plan.inputs().stream().anyMatch(ForeignReads::in);
  }
}
