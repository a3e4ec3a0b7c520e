package io.phenixdb.planner.plan.physical;

/**
 * Tells plans that read files: a file may have other columns the next time, so that such a plan is
 * good for one run. Stateless.
 */
public final class FileReads {
  private FileReads() {}

  /** Whether a plan reads a file. */
  public static boolean in(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.FileScan
        || SubqueryPlans.of(plan).stream().anyMatch(FileReads::in)
        || plan.inputs().stream().anyMatch(FileReads::in);
  }
}
