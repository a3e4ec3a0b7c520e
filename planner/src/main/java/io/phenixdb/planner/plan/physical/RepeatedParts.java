package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.Stability;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The common subplans of a plan and its subqueries that return far fewer rows than they read, such
 * as a grouped WITH query with two references. Each is materialized once. Immutable.
 *
 * <p>Parts are equal when they are equal record by record, estimates included. A part that gives
 * other rows each time, or reads the working table of a recursive query, is not among them.
 */
public final class RepeatedParts {
  /** Parts that are estimated to give more rows are computed again instead. */
  private static final double MOST_ROWS = 1_000_000;

  /** So few rows are kept whatever it takes to compute them. */
  private static final double FEW_ROWS = 10_000;

  /** Otherwise a part must read this many times the rows that it gives. */
  private static final double LEAST_ADVANTAGE = 2;

  private final Map<PhysicalPlan, PhysicalPlan> firsts = new IdentityHashMap<>();
  private final Map<Likeness, List<PhysicalPlan>> candidates = new HashMap<>();

  private final Map<PhysicalPlan, AdaptivePlan.Joins> searchCandidates = new HashMap<>();

  private RepeatedParts() {}

  /** What equal parts have in common and is quick to compare. */
  private record Likeness(Class<?> operator, double rows, List<PlanColumn> columns) {}

  /**
   * The repeated parts of a plan; finding them takes time linear in the plan where there are none.
   */
  public static RepeatedParts of(PhysicalPlan plan) {
    RepeatedParts parts = new RepeatedParts();
    parts.visit(plan);
    parts.candidates.clear();
    return parts;
  }

  /** The first place of a repeated part, itself for that one; null for any other. */
  public @Nullable PhysicalPlan first(PhysicalPlan part) {
    return firsts.get(part);
  }

  /** The first joins with the same candidates of a search; null if they may differ between runs. */
  public AdaptivePlan.@Nullable Joins first(AdaptivePlan.Joins joins) {
    return searchCandidates.get(joins.candidates());
  }

  private void visit(PhysicalPlan plan) {
    if (plan instanceof AdaptivePlan.IncrementalTopN top) {
      for (AdaptivePlan.OrderedSource source : top.sources()) {
        if (source.joins() instanceof AdaptivePlan.Joins joins
            && isRepeatable(joins.candidates())) {
          searchCandidates.putIfAbsent(joins.candidates(), joins);
        }
      }
    }
    if (isWorthKeeping(plan)) {
      List<PhysicalPlan> alike =
          candidates.computeIfAbsent(
              new Likeness(plan.getClass(), plan.notes().estimatedRows(), plan.columns()),
              key -> new ArrayList<>(1));
      for (PhysicalPlan earlier : alike) {
        if (earlier.equals(plan) && isRepeatable(plan)) {
          firsts.put(earlier, earlier);
          firsts.put(plan, earlier);
          return; // what is below is computed for the first place alone
        }
      }
      alike.add(plan);
    }
    SubqueryPlans.of(plan).forEach(this::visit);
    if (plan instanceof ShardGather gather) {
      firsts.putAll(of(gather.input()).firsts); // a fragment shares rows only within itself
    } else {
      plan.inputs().forEach(this::visit);
    }
  }

  private static boolean isWorthKeeping(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Aggregate aggregate -> isSmall(plan);
      case PhysicalPlan.Filter having ->
          having.input() instanceof PhysicalPlan.Aggregate && isSmall(plan);
      case PhysicalPlan.HashJoin join -> isSmall(plan);
      case PhysicalPlan.AsofJoin join -> isSmall(plan);
      case PhysicalPlan.NestedLoopJoin join -> isSmall(plan);
      case PhysicalPlan.KeyLookupJoin join -> isSmall(plan);
      case PhysicalPlan.VectorSearch search -> isSmall(plan);
      case PhysicalPlan.TextSearch search -> isSmall(plan);
      case PhysicalPlan.PathExpand expand -> isSmall(plan);
      case PhysicalPlan.GraphAlgorithm algorithm -> true;
      case PhysicalPlan.RecursiveUnion union -> true;
      case ShardGather gather -> isWorthKeeping(gather.input());
      default -> false;
    };
  }

  private static boolean isSmall(PhysicalPlan plan) {
    double rows = plan.notes().estimatedRows();
    return rows <= FEW_ROWS || (rows <= MOST_ROWS && rows * LEAST_ADVANTAGE <= rowsRead(plan));
  }

  private static double rowsRead(PhysicalPlan plan) {
    double own =
        switch (plan) {
          case PhysicalPlan.KeyLookupJoin join -> join.notes().estimatedRows();
          case PhysicalPlan.VectorSearch search -> search.notes().estimatedRows();
          case PhysicalPlan.Leaf leaf -> leaf.notes().estimatedRows();
          default -> 0;
        };
    for (PhysicalPlan input : plan.inputs()) {
      own += rowsRead(input);
    }
    return own;
  }

  /** Whether a plan gives the same rows each time that it runs. */
  public static boolean isRepeatable(PhysicalPlan plan) {
    return !(plan instanceof PhysicalPlan.WorkingTable)
        && SubqueryPlans.expressions(plan).allMatch(RepeatedParts::isRepeatable)
        && SubqueryPlans.of(plan).stream().allMatch(RepeatedParts::isRepeatable)
        && plan.inputs().stream().allMatch(RepeatedParts::isRepeatable);
  }

  /** Whether an expression has the same value each time that it is computed for a row. */
  public static boolean isRepeatable(@Nullable Expression expression) {
    return switch (expression) {
      case null -> true;
      case Expression.NextValue next -> false;
      case Expression.Parameter parameter -> parameter.index() != Expression.Parameter.ROW_GOAL;
      case Expression.Call call when !call.function().isSteadyFor(Stability.ROW) -> false;
      default -> Operands.of(expression).stream().allMatch(RepeatedParts::isRepeatable);
    };
  }
}
