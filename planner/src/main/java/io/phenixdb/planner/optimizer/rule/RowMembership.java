package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableSet;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.fact.Dependence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * {@code IN} of several values or of a constant where one may be NULL, and comparisons with {@code
 * ANY} and {@code ALL}, as the existence of rows:
 *
 * <pre>
 * (a, b) IN (SELECT c, d FROM q)  =&gt;
 *   EXISTS (SELECT 1 FROM q WHERE a = c AND b = d)
 *   OR NULL AND EXISTS (SELECT 1 FROM q WHERE (a = c AND b = d) IS NULL)
 * </pre>
 *
 * A conjunct of a filter needs less: {@code NOT EXISTS (... WHERE (a = c AND b = d) IS NOT FALSE)}
 * for {@code NOT IN}, {@code EXISTS (... WHERE a <> c)} for {@code <> ANY}, and {@code IN} stays.
 * Calcite's own rewrites take a NULL on the left for an unknown result even where the other values
 * already differ or there are no rows, and find a constant among NULLs. They are left those
 * comparisons by order with a subquery that is the same for all rows, for which the least or
 * greatest value is enough.
 */
final class RowMembership extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return switch (rel) {
      case Filter filter -> filter(filter);
      case Project project -> project(project);
      default -> rel;
    };
  }

  private static RelNode filter(Filter filter) {
    Outer outer = Outer.of(filter, filter.getVariablesSet());
    List<RexNode> conjuncts = new ArrayList<>();
    for (RexNode conjunct : RelOptUtil.conjunctions(filter.getCondition())) {
      boolean positive = conjunct.getKind() == SqlKind.IN;
      boolean negative =
          conjunct.getKind() == SqlKind.NOT
              && ((RexCall) conjunct).getOperands().getFirst() instanceof RexSubQuery subquery
              && isExistence(subquery);
      boolean some = conjunct.getKind() == SqlKind.SOME;
      conjuncts.add(
          positive
              ? conjunct
              : conjunct.accept(
                  some ? outer.isTrue() : negative ? outer.notFalse() : outer.value()));
    }
    return outer.used
        ? LogicalFilter.create(
            filter.getInput(),
            Rewrites.forFilter(outer.builder, RexUtil.composeConjunction(outer.builder, conjuncts)),
            outer.variables())
        : filter;
  }

  private static RelNode project(Project project) {
    Outer outer = Outer.of(project, project.getVariablesSet());
    List<RexNode> columns =
        project.getProjects().stream().map(column -> column.accept(outer.value())).toList();
    return outer.used
        ? LogicalProject.create(
            project.getInput(),
            project.getHints(),
            columns,
            project.getRowType(),
            outer.variables())
        : project;
  }

  private static boolean isExistence(RexSubQuery subquery) {
    return switch (subquery.getKind()) {
      case IN ->
          (subquery.getOperands().size() > 1 || RexUtil.allLiterals(subquery.getOperands()))
              && (subquery.getOperands().stream().anyMatch(left -> left.getType().isNullable())
                  || subquery.rel.getRowType().getFieldList().stream()
                      .anyMatch(field -> field.getType().isNullable()));
      case SOME ->
          comparison(subquery).kind == SqlKind.NOT_EQUALS || Dependence.readsOuterRow(subquery.rel);
      default -> false;
    };
  }

  private static SqlOperator comparison(RexSubQuery subquery) {
    return subquery.getOperator() instanceof SqlQuantifyOperator quantified
        ? RelOptUtil.op(quantified.comparisonKind, SqlStdOperatorTable.EQUALS)
        : SqlStdOperatorTable.EQUALS;
  }

  /** The row that subqueries of one operator refer to. */
  private static final class Outer {
    private final RexBuilder builder;
    private final RelNode input;
    private final CorrelationId variable;
    private final Set<CorrelationId> others;
    private boolean used;

    private Outer(RelNode input, CorrelationId variable, Set<CorrelationId> others) {
      this.builder = input.getCluster().getRexBuilder();
      this.input = input;
      this.variable = variable;
      this.others = others;
    }

    static Outer of(RelNode operator, Set<CorrelationId> variables) {
      RelNode input = operator.getInput(0);
      CorrelationId variable =
          variables.stream().findFirst().orElseGet(() -> operator.getCluster().createCorrel());
      return new Outer(input, variable, variables);
    }

    ImmutableSet<CorrelationId> variables() {
      return ImmutableSet.<CorrelationId>builder().addAll(others).add(variable).build();
    }

    /** Replaces by what is NULL where the subquery is. */
    RexShuttle value() {
      return replacing(subquery -> {
        RexNode found = exists(subquery, equality -> equality);
        if (!subquery.getType().isNullable()) {
          return found;
        }
        RexNode unknown =
            builder.makeCall(
                SqlStdOperatorTable.AND,
                builder.makeNullLiteral(subquery.getType()),
                exists(
                    subquery, equality -> builder.makeCall(SqlStdOperatorTable.IS_NULL, equality)));
        return builder.makeCall(SqlStdOperatorTable.OR, found, unknown);
      });
    }

    /** Replaces by whether the subquery is true. */
    RexShuttle isTrue() {
      return replacing(subquery -> exists(subquery, comparison -> comparison));
    }

    /** Replaces by whether the subquery is true or NULL. */
    RexShuttle notFalse() {
      return replacing(subquery ->
          exists(
              subquery, equality -> builder.makeCall(SqlStdOperatorTable.IS_NOT_FALSE, equality)));
    }

    private RexShuttle replacing(UnaryOperator<RexNode> replacement) {
      return new RexShuttle() {

        @Override
        public RexNode visitSubQuery(RexSubQuery subquery) {
          boolean plain =
              subquery.getOperands().stream()
                  .allMatch(operand -> RexUtil.SubQueryFinder.find(operand) == null);
          if (!isExistence(subquery) || !plain) {
            return super.visitSubQuery(subquery);
          }
          used = true;
          return replacement.apply(subquery);
        }
      };
    }

    private RexNode exists(RexNode node, UnaryOperator<RexNode> test) {
      RexSubQuery subquery = (RexSubQuery) node;
      RexNode row = builder.makeCorrel(input.getRowType(), variable);
      RexShuttle outward = Rewrites.substituted(field -> builder.makeFieldAccess(row, field));
      List<RexNode> equalities = new ArrayList<>();
      for (int i = 0; i < subquery.getOperands().size(); i++) {
        equalities.add(
            builder.makeCall(
                comparison(subquery),
                subquery.getOperands().get(i).accept(outward),
                builder.makeInputRef(subquery.rel, i)));
      }
      RexNode all = RexUtil.composeConjunction(builder, equalities);
      return RexSubQuery.exists(LogicalFilter.create(subquery.rel, test.apply(all)));
    }
  }
}
