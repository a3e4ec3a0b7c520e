package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.LockFunction;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.builtin.ShardFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;

/** The allow-lists of the operators and expressions that may be in a fragment. Stateless. */
public final class ShardSafety {
  /** Encoding is recursive, and has no more stack than any other thread. */
  private static final int MAX_DEPTH = 100;

  private ShardSafety() {}

  /** Whether an operator is of a kind that may run in a shard. */
  public static boolean allowsKind(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan _,
          PhysicalPlan.IndexScan _,
          PhysicalPlan.KeyLookup _,
          PhysicalPlan.KeyLookupJoin _,
          PhysicalPlan.Values _,
          PhysicalPlan.Filter _,
          PhysicalPlan.Project _,
          PhysicalPlan.HashJoin _,
          PhysicalPlan.NestedLoopJoin _,
          PhysicalPlan.Aggregate _,
          PhysicalPlan.Window _,
          PhysicalPlan.Sort _,
          PhysicalPlan.Limit _,
          PhysicalPlan.UnionAll _ ->
          true;
      default -> false;
    };
  }

  /** Whether a function needs nothing but its arguments and the session's formats and zone. */
  public static boolean runsInShards(ScalarFunction function) {
    return switch (function) {
      case SessionFunction _, CatalogFunction _, LockFunction _, InterpretedFunction _ -> false;
      case ShardFunction.SHARD_OF_KEY -> true;
      case SearchFunction.EMBED, SearchFunction.EMBED_LATER -> false; // A node may lack the model.
      // Nodes of 0.5.0 refuse them in fragments.
      case ArrayFunction.ARRAY_UNPADDED, ArrayFunction.ARRAY_TRUNCATED -> false;
      default -> function instanceof Enum<?> && function.isSteadyFor(Stability.SESSION);
    };
  }

  /** Whether an operator, without its inputs, may be in a fragment. */
  static boolean allows(PhysicalPlan plan) {
    return allowsKind(plan)
        && !callsJavaAggregate(plan)
        && OperatorCopy.expressions(plan).stream().allMatch(ShardSafety::allows);
  }

  /** Only the coordinator is sure to have a Java function. */
  private static boolean callsJavaAggregate(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Aggregate aggregate ->
          aggregate.calls().stream().anyMatch(call -> call.registered() != null);
      case PhysicalPlan.Window window ->
          window.calls().stream()
              .anyMatch(call -> call.aggregate() != null && call.aggregate().registered() != null);
      default -> false;
    };
  }

  /** Whether a shard can evaluate an expression, given the values that the coordinator computes. */
  static boolean allows(Expression expression) {
    return allows(expression, MAX_DEPTH);
  }

  private static boolean allows(Expression expression, int depth) {
    if (needsCoordinator(expression)) {
      return isConstant(expression);
    }
    return depth > 0
        && Operands.of(expression).stream().allMatch(operand -> allows(operand, depth - 1));
  }

  /** Whether only the coordinator can evaluate the root of an expression. */
  static boolean needsCoordinator(Expression expression) {
    return switch (expression) {
      case Expression.Column _,
          Expression.Constant _,
          Expression.Cast _,
          Expression.Case _,
          Expression.InList _ ->
          false;
      case Expression.Call call -> !runsInShards(call.function());
      case Expression.Parameter parameter -> parameter.index() < 0; // A value of an outer row.
      case Expression.ScalarSubquery _, Expression.ExistsSubquery _, Expression.NextValue _ -> true;
    };
  }

  /**
   * Whether an expression has one value for all rows, and may be evaluated though none needs it.
   */
  static boolean isConstant(Expression expression) {
    boolean itself =
        switch (expression) {
          case Expression.Column _, Expression.NextValue _ -> false;
          case Expression.Call call ->
              call.function().isSteadyFor(Stability.STATEMENT)
                  && !(call.function() instanceof InterpretedFunction)
                  && !(call.function() instanceof RegisteredFunction);
          case Expression.ScalarSubquery subquery -> hasNoEffect(subquery.plan());
          case Expression.ExistsSubquery subquery -> hasNoEffect(subquery.plan());
          case Expression.Constant _,
              Expression.Parameter _,
              Expression.Cast _,
              Expression.Case _,
              Expression.InList _ ->
              true;
        };
    return itself && Operands.of(expression).stream().allMatch(ShardSafety::isConstant);
  }

  private static boolean hasNoEffect(PhysicalPlan subquery) {
    return !Effects.of(subquery) && !Effects.callsRoutine(subquery, _ -> true);
  }
}
