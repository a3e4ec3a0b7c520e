package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.catalog.context.ExactSearch;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.lowering.RelLowering;
import io.phenixdb.planner.optimizer.adapter.jdbc.Pushdown;
import io.phenixdb.planner.optimizer.adapter.rpi.KeptVectors;
import io.phenixdb.planner.optimizer.adapter.text.MatchedColumns;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import io.phenixdb.planner.optimizer.fact.SubqueryParameters;
import io.phenixdb.planner.optimizer.pass.Passes;
import io.phenixdb.planner.optimizer.rule.LazySubqueries;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import io.phenixdb.planner.optimizer.topn.TopNPlanner;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/** Optimizes and lowers one bound query with its subqueries. Confined to one thread. */
final class QueryPipeline {
  private static final int EXACT_PERCENT = 100;

  private final PlanningContext context;
  private final PlannerServices services;
  private final RexBuilder builder;
  private final IntSupplier accuracyPercent;
  private final Function<TableDefinition, Map<Integer, Expression>> generated;
  private final SubqueryParameters subqueries = new SubqueryParameters();

  /**
   * A pipeline.
   *
   * @param accuracyPercent the recall that the statement asks of vector searches
   * @param generated gives the expressions of a table's generated columns
   */
  QueryPipeline(
      PlanningContext context,
      PlannerServices services,
      RexBuilder builder,
      IntSupplier accuracyPercent,
      Function<TableDefinition, Map<Integer, Expression>> generated) {
    this.context = context;
    this.services = services;
    this.builder = builder;
    this.accuracyPercent = accuracyPercent;
    this.generated = generated;
  }

  PhysicalPlan plan(RelNode bound) {
    RelNode query =
        Passes.visit(Rule.MATCHED_COLUMN, bound, new MatchedColumns(context.catalog(), subqueries));
    if (services.substitute() instanceof QuerySubstitute substitute) {
      return substitute.plan(query, lowering());
    }
    RelNode rel =
        Passes.run(Rule.LAZY_SUBQUERY, query, each -> LazySubqueries.rewritten(each, subqueries));
    rel = withSubqueryParameters(rel);
    if (context.catalog().hasVectorExpressions()) {
      rel = Passes.run(Rule.KEPT_VECTOR, rel, new KeptVectors(lowering())::rewrite);
    }
    return OperatorFacts.claimed(lowering().plan(rel), query);
  }

  /** Replaces uncorrelated subqueries by parameters, which {@link #lowering} plans. */
  RelNode withSubqueryParameters(RelNode query) {
    return Passes.run(Rule.SUBQUERY_PARAMETER, query, subqueries::extract);
  }

  RelLowering lowering() {
    return new RelLowering(
        context,
        builder,
        context.exactSearch() == ExactSearch.ON ? EXACT_PERCENT : accuracyPercent.getAsInt(),
        index ->
            SubqueryParameters.isSubquery(index) ? subqueries.lowered(index, this::subquery) : null,
        generated,
        this::optimized);
  }

  private Expression subquery(RexSubQuery subquery) {
    return subquery.getKind() == SqlKind.EXISTS
        ? new Expression.ExistsSubquery(
            plan(Passes.run(Rule.EXISTS_FIRST_ROW, subquery.rel, TopNPlanner::firstRow)))
        : new Expression.ScalarSubquery(
            plan(subquery.rel), TypeMapping.dataType(subquery.getType()));
  }

  private PhysicalPlan optimized(RelNode rel, RelLowering lowering) {
    QueryOptimizer optimizer =
        new QueryOptimizer(
            lowering,
            () -> services.graphs().rules(context),
            plan ->
                context.catalog().servers().isEmpty() ? plan : new Pushdown(lowering).apply(plan));
    return new TopNPlanner(optimizer, lowering).plan(optimizer.normalize(rel));
  }
}
