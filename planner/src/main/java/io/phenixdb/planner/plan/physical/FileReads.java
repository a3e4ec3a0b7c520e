package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.file.FileTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the files that plans read. A file may have other columns the next time, so it is looked at
 * before each run of such a plan. Stateless.
 */
public final class FileReads {
  private FileReads() {}

  /** Whether a plan reads a file. */
  public static boolean in(PhysicalPlan plan) {
    return !of(plan).isEmpty();
  }

  /** The files that a plan reads. */
  public static List<FileTable> of(PhysicalPlan plan) {
    List<FileTable> files = new ArrayList<>();
    collect(plan, files);
    return List.copyOf(files);
  }

  private static void collect(PhysicalPlan plan, List<FileTable> files) {
    if (plan instanceof PhysicalPlan.FileScan scan) {
      files.add(scan.file());
    }
    SubqueryPlans.of(plan).forEach(each -> collect(each, files));
    plan.inputs().forEach(each -> collect(each, files));
  }
}
