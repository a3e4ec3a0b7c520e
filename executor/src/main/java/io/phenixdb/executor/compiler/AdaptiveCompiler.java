package io.phenixdb.executor.compiler;

import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.adaptive.GuardOperator;
import io.phenixdb.executor.operator.adaptive.IncrementalTopNOperator;
import io.phenixdb.executor.operator.adaptive.ParameterizedJoinOperator;
import io.phenixdb.executor.operator.adaptive.SearchJoins;
import io.phenixdb.executor.operator.search.FilterSelectivity;
import io.phenixdb.executor.operator.search.Fingerprint;
import io.phenixdb.executor.operator.search.RowFinder;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;

/** Compiles the operators that have a fallback. */
record AdaptiveCompiler(PlanCompiler plans, ExpressionCompiler expressions) {

  Operator compile(AdaptivePlan plan) {
    Operator body = plans.operator(plan.body());
    Operator fallback = plans.operator(plan.fallback());
    return switch (plan) {
      case AdaptivePlan.Guard guard ->
          new GuardOperator(expressions.compile(guard.condition()), body, fallback);
      case AdaptivePlan.ParameterizedJoin join ->
          new ParameterizedJoinOperator(
              join, plans.operator(join.outer()), PlanCompiler.types(join.outer()), body, fallback);
      case AdaptivePlan.IncrementalTopN top ->
          new IncrementalTopNOperator(
              top,
              top.sources().stream().map(source -> source(source, top)).toList(),
              body,
              PlanCompiler.types(top),
              expressions.compile(top.limit()),
              expressions.compileOptional(top.offset()),
              fallback);
    };
  }

  private IncrementalTopNOperator.Source source(
      AdaptivePlan.OrderedSource source, AdaptivePlan.IncrementalTopN top) {
    List<DataType> types = PlanCompiler.types(source.rows());
    int width = types.size() - top.prefix().keyCount();
    List<SortKey> keys = new ArrayList<>();
    for (SortKey key : top.keys().subList(0, top.prefix().keyCount())) {
      keys.add(new SortKey(width + keys.size(), key.descending(), key.nullsFirst()));
    }

    return new IncrementalTopNOperator.Source(
        source,
        plans.operator(source.rows()),
        source.joins() instanceof AdaptivePlan.Joins joins ? filter(joins) : null,
        types,
        width,
        new RowComparator(keys, types));
  }

  private SearchJoins filter(AdaptivePlan.Joins joins) {
    return new SearchJoins(
        joins,
        RowFinder.of(
            joins.candidates(), joins.candidatesCost(), plans::operator, expressions::compile),
        joins.probe() instanceof PhysicalPlan probe ? plans.operator(probe) : null,
        new FilterSelectivity(),
        Fingerprint.of(joins.candidates()),
        plans.group(joins));
  }
}
