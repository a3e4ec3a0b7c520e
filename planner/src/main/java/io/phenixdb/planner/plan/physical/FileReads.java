package io.phenixdb.planner.plan.physical;

import java.util.List;
import java.util.stream.Stream;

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

  /** What the files that a plan reads have to warn of. */
  public static List<String> warnings(PhysicalPlan plan) {
    Stream<String> own =
        plan instanceof PhysicalPlan.FileScan scan
            ? scan.file().warnings().stream()
            : Stream.empty();
    Stream<PhysicalPlan> parts =
        Stream.concat(SubqueryPlans.of(plan).stream(), plan.inputs().stream());
    return Stream.concat(own, parts.flatMap(part -> warnings(part).stream())).toList();
  }
}
