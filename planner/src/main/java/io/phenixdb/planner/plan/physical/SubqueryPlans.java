package io.phenixdb.planner.plan.physical;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the plans of uncorrelated subqueries in an operator's expressions, in order. */
public final class SubqueryPlans {
  private final List<PhysicalPlan> found = new ArrayList<>();

  private SubqueryPlans() {}

  /** The plans of subqueries in the expressions of one operator. */
  public static List<PhysicalPlan> of(PhysicalPlan plan) {
    SubqueryPlans plans = new SubqueryPlans();
    computed(plan).forEach(plans::visit);
    return plans.found;
  }

  /**
   * The expressions of one operator, with the checks and the ON CONFLICT clause of a modification.
   * The literals of VALUES, which are constants or casts of them, are left out.
   */
  public static Stream<@Nullable Expression> withRules(PhysicalPlan plan) {
    if (!(plan instanceof ModifyPlan.OfTable change)) {
      return computed(plan);
    }
    List<@Nullable Expression> rules = new ArrayList<>();
    change.checks().forEach(check -> rules.add(check.condition()));
    if (change instanceof ModifyPlan.Insert insert
        && insert.onConflict() instanceof ModifyPlan.OnConflict conflict) {
      rules.addAll(conflict.shared());
      rules.addAll(Objects.requireNonNullElse(conflict.update(), List.of()));
      rules.add(conflict.where());
      rules.add(conflict.reachable());
    }
    return Stream.concat(expressions(plan), rules.stream());
  }

  /** A plan is searched many times, and the VALUES of a dump have thousands of literals. */
  private static Stream<@Nullable Expression> computed(PhysicalPlan plan) {
    if (!(plan instanceof PhysicalPlan.Values values)) {
      return expressions(plan);
    }
    List<@Nullable Expression> computed = new ArrayList<>();
    for (List<Expression> row : values.rows()) {
      for (Expression value : row) {
        if (!((value instanceof Expression.Cast cast ? cast.operand() : value)
            instanceof Expression.Constant)) {
          computed.add(value);
        }
      }
    }
    return computed.stream();
  }

  /** All expressions of one operator; null for those that it may have and has not. */
  public static Stream<@Nullable Expression> expressions(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan ->
          Stream.concat(
              scan.ranges().stream().flatMap(r -> Stream.of(r.lower(), r.upper())),
              Stream.of(scan.filter()));
      case PhysicalPlan.IndexScan index -> expressions(index.scan());
      case PhysicalPlan.KeyLookup lookup ->
          Stream.concat(lookup.keyValues().stream(), Stream.of(lookup.filter()));
      case PhysicalPlan.KeyLookupJoin join ->
          Stream.concat(join.keyValues().stream(), Stream.of(join.condition()));
      case PhysicalPlan.VectorSearch search ->
          Stream.of(
              search.query(), search.limit(), search.offset(), search.radius(), search.filter());
      case PhysicalPlan.TextSearch search ->
          Stream.concat(
              search.combination() instanceof MatchCombination several
                  ? several.expressions()
                  : search.query().expressions(),
              Stream.of(search.limit(), search.offset(), search.filter()));
      case PhysicalPlan.Expand expand ->
          Stream.concat(expand.vertexKey().stream(), Stream.of(expand.condition()));
      case PhysicalPlan.PathExpand expand ->
          Stream.concat(
              Stream.concat(expand.vertexKey().stream(), expand.given().stream()),
              expand.destinationKey() == null
                  ? Stream.empty()
                  : Objects.requireNonNull(expand.destinationKey()).stream());
      case PhysicalPlan.GraphAlgorithm algorithm ->
          Stream.concat(
              algorithm.arguments().values().stream(), algorithm.elements().expressions());
      case PhysicalPlan.Changes changes -> changes.arguments().stream();
      case PhysicalPlan.Values values -> values.rows().stream().flatMap(List::stream);
      case PhysicalPlan.TableFunction function -> function.arguments().stream();
      case PhysicalPlan.Filter filter -> Stream.of(filter.condition());
      case PhysicalPlan.Project project -> project.expressions().stream();
      case PhysicalPlan.HashJoin join ->
          Stream.concat(
              Stream.concat(join.leftKeys().stream(), join.rightKeys().stream()),
              Stream.of(join.condition()));
      case PhysicalPlan.AsofJoin join ->
          Stream.concat(
              Stream.concat(join.leftKeys().stream(), join.rightKeys().stream()),
              Stream.concat(
                  Stream.of(join.leftMoment(), join.rightMoment()),
                  Stream.ofNullable(join.condition()).flatMap(AsofCondition::expressions)));
      case PhysicalPlan.NestedLoopJoin join -> Stream.of(join.condition());
      case PhysicalPlan.Sort sort -> Stream.of(sort.limit(), sort.offset());
      case PhysicalPlan.Limit limit -> Stream.of(limit.limit(), limit.offset());
      case PhysicalPlan.PatternCount count -> Stream.empty();
      case PhysicalPlan.PatternMatch match -> Stream.empty();
      case PhysicalPlan.SystemScan scan -> Stream.empty();
      case PhysicalPlan.FileScan scan -> Stream.empty();
      case PhysicalPlan.ForeignScan scan ->
          Stream.concat(scan.parameters().stream(), scan.limits().stream());
      case PhysicalPlan.Records records -> Stream.empty();
      case PhysicalPlan.Aggregate aggregate -> Stream.empty();
      case PhysicalPlan.Window window -> Stream.empty();
      case PhysicalPlan.UnionAll union -> Stream.empty();
      case PhysicalPlan.RecursiveUnion union -> Stream.empty();
      case PhysicalPlan.WorkingTable table -> Stream.empty();
      case PhysicalPlan.WithQueries queries -> Stream.empty();
      case PhysicalPlan.SetOperation operation -> Stream.empty();
      case PhysicalPlan.Apply apply -> Stream.empty();
      case AdaptivePlan.Guard guard -> Stream.of(guard.condition());
      case AdaptivePlan.ParameterizedJoin join -> Stream.empty();
      case AdaptivePlan.IncrementalTopN top -> Stream.of(top.limit(), top.offset());
      case ShardGather gather -> gather.values().stream();
      case ModifyPlan.Lock lock -> Stream.of(lock.limit(), lock.offset());
      case ModifyPlan.OfTable modify -> modify.returning().stream();
      case ModifyPlan.WithModifications all -> Stream.empty();
    };
  }

  private void visit(@Nullable Expression expression) {
    switch (expression) {
      case null -> {}
      case Expression.ScalarSubquery subquery -> found.add(subquery.plan());
      case Expression.ExistsSubquery subquery -> found.add(subquery.plan());
      default -> Operands.of(expression).forEach(this::visit);
    }
  }
}
