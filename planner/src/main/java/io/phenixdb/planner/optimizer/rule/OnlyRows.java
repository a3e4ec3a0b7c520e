package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableSet;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql2rel.DeduplicateCorrelateVariables;
import org.apache.calcite.tools.RelBuilder;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Correlated subqueries as values that may have several rows:
 *
 * <pre>
 * Project $0 (SELECT b ... $0.k ...)             Project ONLY_ROW($b, $rows, $k)
 *   t                                   =&gt;       Correlate $1
 *                                                    t
 *                                                    Aggregate ANY_VALUE(b) AS $b, SUM(1) AS $rows
 *                                                      ... $1.k ...
 * </pre>
 *
 * Decorrelated, the subquery is computed for all values that it knows, also those that no row of
 * {@code t} has: several rows are an error only where one asks for them, above the join. The outer
 * column among the arguments keeps the call there.
 */
final class OnlyRows extends RelHomogeneousShuttle {
  private final RelBuilder builder;

  private OnlyRows(RelBuilder builder) {
    this.builder = builder;
  }

  /** The plan and the plans of its subqueries with such joins. */
  static RelNode checked(RelNode plan, RelBuilder builder) {
    return new NestedQueries(query -> query.accept(new OnlyRows(builder))).rewritten(plan);
  }

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return switch (rel) {
      case Project project -> project(project);
      case Filter filter -> filter(filter);
      default -> rel;
    };
  }

  private RelNode project(Project project) {
    Joins joins = new Joins(project);
    List<RexNode> columns =
        project.getProjects().stream().map(column -> column.accept(joins)).toList();
    return joins.joined == project.getInput()
        ? project
        : LogicalProject.create(
            joins.joined,
            project.getHints(),
            columns,
            project.getRowType(),
            project.getVariablesSet());
  }

  private RelNode filter(Filter filter) {
    Joins joins = new Joins(filter);
    RexNode condition = filter.getCondition().accept(joins);
    if (joins.joined == filter.getInput()) {
      return filter;
    }
    RelNode filtered =
        LogicalFilter.create(
            joins.joined, condition, ImmutableSet.copyOf(filter.getVariablesSet()));
    RexBuilder rex = filter.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>(rex.identityProjects(filter.getRowType()));
    return Plans.projectAs(filtered, columns, filter);
  }

  /** Joins the subqueries of one operator to its input. */
  private final class Joins extends RexShuttle {
    private final Set<CorrelationId> own;
    private RelNode joined;

    Joins(RelNode rel) {
      this.own = rel.getVariablesSet();
      this.joined = rel.getInput(0);
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subquery) {
      Set<CorrelationId> read = RelOptUtil.getVariablesUsed(subquery.rel);
      if (subquery.getKind() != SqlKind.SCALAR_QUERY
          || read.isEmpty()
          || !own.containsAll(read)
          || OperatorFacts.of(subquery.rel).hasAtMostOneRow()) {
        return subquery;
      }
      RexBuilder rex = joined.getCluster().getRexBuilder();
      CorrelationId variable = joined.getCluster().createCorrel();
      RelNode query = DeduplicateCorrelateVariables.go(rex, variable, read, subquery.rel);
      ImmutableBitSet columns = RelOptUtil.correlationColumns(variable, query);
      builder.push(query);
      // A sum, and no count: that of no rows is NULL, as an outer join has it.
      builder.project(builder.field(0), builder.alias(builder.literal(1), "$one"));
      builder.aggregate(
          builder.groupKey(),
          builder.aggregateCall(SqlStdOperatorTable.ANY_VALUE, builder.field(0)),
          builder.sum(builder.field(1)));
      int width = joined.getRowType().getFieldCount();
      joined =
          LogicalCorrelate.create(
              joined, builder.build(), List.of(), variable, columns, JoinRelType.LEFT);
      return rex.makeCall(
          subquery.getType(),
          new BuiltinOperator(LogicOperator.ONLY_ROW, subquery.getType()),
          List.of(
              rex.makeInputRef(joined, width),
              rex.makeInputRef(joined, width + 1),
              rex.makeInputRef(joined, columns.nth(0))));
    }
  }
}
