package io.phenixdb.planner.plan.physical;

/**
 * Tells plans that read foreign tables. They depend on what the sources are like, so they are not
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
