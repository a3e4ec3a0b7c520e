package io.phenixdb.planner.plan.physical;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the working tables that a plan reads. Stateless. */
public final class WorkingTableReads {

  private WorkingTableReads() {}

  /** Their names, including those that subqueries read and those that the plan fills itself. */
  public static List<String> of(PhysicalPlan plan) {
    Set<String> names = new TreeSet<>();
    collect(plan, names);
    return List.copyOf(names);
  }

  private static void collect(PhysicalPlan plan, Set<String> names) {
    if (plan instanceof PhysicalPlan.WorkingTable table) {
      names.add(table.name());
    }
    SubqueryPlans.of(plan).forEach(subquery -> collect(subquery, names));
    plan.inputs().forEach(input -> collect(input, names));
  }
}
