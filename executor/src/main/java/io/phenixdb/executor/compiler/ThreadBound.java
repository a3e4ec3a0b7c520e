package io.phenixdb.executor.compiler;

import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects operators that must run on the statement's thread, because they read sequences or graphs,
 * or lock rows. Stateless.
 */
final class ThreadBound {
  private ThreadBound() {}

  /** Whether an operator itself does, its inputs aside. */
  static boolean by(PhysicalPlan plan) {
    // A subquery would use a shard's branch of the transaction while another thread does.
    return computes(plan) || (readsGather(plan) && !SubqueryPlans.of(plan).isEmpty());
  }

  private static boolean readsGather(PhysicalPlan plan) {
    for (PhysicalPlan input : plan.inputs()) {
      if (input instanceof ShardGather || readsGather(input)) {
        return true;
      }
    }
    return false;
  }

  private static boolean computes(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan -> by(scan.filter());
      case PhysicalPlan.IndexScan index -> computes(index.scan());
      case PhysicalPlan.Filter filter -> by(filter.condition());
      case PhysicalPlan.Project project -> by(project.expressions());
      case PhysicalPlan.HashJoin join -> by(join.condition());
      case PhysicalPlan.NestedLoopJoin join -> by(join.condition());
      case PhysicalPlan.KeyLookupJoin join -> by(join.condition()) || by(join.keyValues());
      default -> false; // the others never split
    };
  }

  private static boolean by(List<Expression> expressions) {
    return expressions.stream().anyMatch(ThreadBound::by);
  }

  private static boolean by(@Nullable Expression expression) {
    return switch (expression) {
      case null -> false;
      case Expression.NextValue next -> true;
      case Expression.Call call ->
          call.function().hasEffect()
              || call.function() == ValueFunction.PER_ROW
              || call.function() == SessionFunction.EDGE_PROBABILITY
              || by(call.arguments());
      case Expression.Cast cast -> by(cast.operand());
      case Expression.Case choice ->
          Stream.of(choice.conditions(), choice.results(), List.of(choice.otherwise()))
              .anyMatch(ThreadBound::by);
      case Expression.InList list -> by(list.operand());
      case Expression.Column column -> false;
      case Expression.Constant constant -> false;
      case Expression.Parameter parameter -> false;
      case Expression.ScalarSubquery subquery -> Effects.locksRows(subquery.plan());
      case Expression.ExistsSubquery subquery -> Effects.locksRows(subquery.plan());
    };
  }
}
