package io.phenixdb.executor.compiler;

import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.physical.TableReads;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the step of a statement with WITH modifications whose volatile routines can see the changes
 * so far. Steps are the parts and the last plan. Changes are otherwise made at the end, because
 * each step must read the tables as they were before the statement. Stateless.
 */
final class EarlyWrites {
  private EarlyWrites() {}

  /** The plan of that step, or null. */
  static @Nullable PhysicalPlan step(ModifyPlan.WithModifications statement) {
    int position = position(statement);
    return position < 0 ? null : statement.inputs().get(position);
  }

  /**
   * The position of the first step with a volatile routine, if nothing needs the old rows; or -1.
   */
  static int position(ModifyPlan.WithModifications statement) {
    List<PhysicalPlan> steps = statement.inputs();
    int position =
        IntStream.range(0, steps.size())
            .filter(i -> Effects.callsRoutine(steps.get(i), FunctionDefinition::isVolatile))
            .findFirst()
            .orElse(-1);
    if (position < 0 || !readsEarlierChanges(statement, position)) {
      return -1;
    }
    for (int i = position; i < steps.size(); i++) {
      if (needsOldRows(steps.get(i), changedTables(steps.subList(0, Math.min(i, position + 1))))) {
        return -1;
      }
    }
    return position;
  }

  /** PostgreSQL runs a modification when its rows are read, or else at the end. */
  private static boolean readsEarlierChanges(ModifyPlan.WithModifications statement, int position) {
    Set<String> read = new HashSet<>();
    addWorkingTables(statement.inputs().get(position), read);
    for (PhysicalPlan.NamedQuery part : statement.parts().subList(0, position).reversed()) {
      if (read.contains(part.name())) {
        addWorkingTables(part.plan(), read);
      } else if (part.plan() instanceof ModifyPlan) {
        return false;
      }
    }
    return true;
  }

  private static void addWorkingTables(PhysicalPlan plan, Set<String> names) {
    if (plan instanceof PhysicalPlan.WorkingTable table) {
      names.add(table.name());
    }
    plan.inputs().forEach(input -> addWorkingTables(input, names));
    SubqueryPlans.of(plan).forEach(subquery -> addWorkingTables(subquery, names));
  }

  private static Set<Long> changedTables(List<PhysicalPlan> steps) {
    return steps.stream()
        .flatMap(step ->
            step instanceof ModifyPlan.OfTable change
                ? Stream.of(change.table().id())
                : Stream.empty())
        .collect(Collectors.toSet());
  }

  private static boolean needsOldRows(PhysicalPlan plan, Set<Long> tableIds) {
    return RowPipelines.needsOldRows(plan, tableIds)
        || (TableReads.table(plan) instanceof TableDefinition read && tableIds.contains(read.id()))
        || (!tableIds.isEmpty() && readsUnnamedTables(plan))
        || plan.inputs().stream().anyMatch(input -> needsOldRows(input, tableIds));
  }

  private static boolean readsUnnamedTables(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.PathExpand
        || plan instanceof PhysicalPlan.PatternCount
        || plan instanceof PhysicalPlan.PatternMatch
        || plan instanceof PhysicalPlan.GraphAlgorithm;
  }
}
