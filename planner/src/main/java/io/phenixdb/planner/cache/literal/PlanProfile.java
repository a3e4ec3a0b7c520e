package io.phenixdb.planner.cache.literal;

import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.FileReads;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import io.phenixdb.planner.plan.physical.TableReads;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a client sees of a plan, and how many costly operators it has.
 *
 * @param tableReads operators that read a table in any way
 * @param scans operators that read a whole table
 * @param loops operators that compare all pairs of rows or run row by row
 */
record PlanProfile(List<ResultColumn> columns, int tableReads, int scans, int loops) {

  /** The profile of a query or a modification that may be kept; null for other statements. */
  static @Nullable PlanProfile of(PlannedStatement statement) {
    return switch (statement) {
      case PlannedStatement.Query query -> of(query.plan(), query.columns());
      case PlannedStatement.Modification change -> of(change.plan(), change.columns());
      default -> null;
    };
  }

  private static @Nullable PlanProfile of(PhysicalPlan root, List<ResultColumn> columns) {
    int reads = 0;
    int scans = 0;
    int loops = 0;
    Deque<PhysicalPlan> unvisited = new ArrayDeque<>(List.of(root));
    for (PhysicalPlan plan = unvisited.poll(); plan != null; plan = unvisited.poll()) {
      unvisited.addAll(plan.inputs());
      unvisited.addAll(SubqueryPlans.of(plan));
      reads += TableReads.table(plan) == null ? 0 : 1;
      switch (plan) {
        case PhysicalPlan.SegmentScan scan -> scans++;
        case PhysicalPlan.VectorSearch search when search.index() == null -> scans++;
        case PhysicalPlan.NestedLoopJoin join -> loops++;
        case PhysicalPlan.Apply apply -> loops++;
        case PhysicalPlan.ForeignScan scan -> {
          return null;
        }
        default -> {}
      }
    }
    return FileReads.in(root) ? null : new PlanProfile(columns, reads, scans, loops);
  }

  /** Whether a plan of this profile can run in the place of one of another. */
  boolean canReplace(PlanProfile other) {
    return columns.size() == other.columns.size()
        && IntStream.range(0, columns.size())
            .allMatch(i ->
                columns.get(i).label().equals(other.columns.get(i).label())
                    && columns.get(i).type().equals(other.columns.get(i).type()))
        && tableReads <= other.tableReads
        && scans <= other.scans
        && loops <= other.loops;
  }
}
