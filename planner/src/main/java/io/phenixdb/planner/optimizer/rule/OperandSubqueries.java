package io.phenixdb.planner.optimizer.rule;

import com.google.common.collect.ImmutableSet;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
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
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql2rel.DeduplicateCorrelateVariables;

/**
 * Subqueries that are compared with a subquery or that a window function reads, computed first:
 *
 * <pre>
 * Filter((SELECT m ...) &lt;&gt; ALL (SELECT n ...))       Project(i's columns)
 *   i                                          =&gt;     Filter($m &lt;&gt; ALL (SELECT n ...))
 *                                                       Project(i's columns, (SELECT m ...) AS $m)
 *                                                         i
 * </pre>
 *
 * Both would refer to the row of {@code i} by one variable, of which the join that is made of the
 * outer subquery must not find uses in its left input.
 *
 * <p>So is an {@code IN} or {@code ANY} that may be NULL and is an operand of another function than
 * those of logic. In {@code ((x IN (...)) = FALSE) IS TRUE}, Calcite's rewrite would take the test
 * to apply to the {@code IN} itself, and confuse its NULL with FALSE.
 */
final class OperandSubqueries extends RelHomogeneousShuttle {
  /** The calls through which Calcite follows correctly what a NULL means. */
  private static final Set<SqlKind> LOGIC =
      EnumSet.of(
          SqlKind.AND,
          SqlKind.OR,
          SqlKind.NOT,
          SqlKind.CASE,
          SqlKind.IS_TRUE,
          SqlKind.IS_NOT_TRUE,
          SqlKind.IS_FALSE,
          SqlKind.IS_NOT_FALSE,
          SqlKind.IS_NULL,
          SqlKind.IS_NOT_NULL);

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    return switch (rel) {
      case Filter filter -> filter(filter);
      case Project project -> project(project);
      default -> rel;
    };
  }

  /** The conditions before the first subquery come first, since they may guard it. */
  private static RelNode filter(Filter filter) {
    List<RexNode> terms = RelOptUtil.conjunctions(filter.getCondition());
    List<RexNode> first =
        terms.stream().takeWhile(term -> RexUtil.SubQueryFinder.find(term) == null).toList();
    if (first.size() == terms.size()) {
      return filter;
    }
    Operands operands = new Operands(Plans.filter(filter.getInput(), first));
    RexNode condition =
        RexUtil.composeConjunction(operands.builder, terms.subList(first.size(), terms.size()))
            .accept(operands);
    if (operands.taken.isEmpty()) {
      return filter;
    }
    RelNode filtered =
        LogicalFilter.create(
            project(operands.computed(filter.getVariablesSet())),
            condition,
            ImmutableSet.copyOf(filter.getVariablesSet()));
    List<RexNode> columns = new ArrayList<>();
    for (int i = 0; i < filter.getRowType().getFieldCount(); i++) {
      columns.add(filter.getCluster().getRexBuilder().makeInputRef(filtered, i));
    }
    return Plans.projectAs(filtered, columns, filter);
  }

  private static RelNode project(Project project) {
    Operands operands = new Operands(project.getInput());
    List<RexNode> columns =
        project.getProjects().stream().map(column -> column.accept(operands)).toList();
    return operands.taken.isEmpty()
        ? project
        : LogicalProject.create(
            project(operands.computed(project.getVariablesSet())),
            project.getHints(),
            columns,
            project.getRowType(),
            project.getVariablesSet());
  }

  /** Takes the subqueries out of expressions. */
  private static final class Operands extends RexShuttle {
    private final RelNode input;
    private final RexBuilder builder;
    private final List<RexNode> taken = new ArrayList<>();
    private int windows;
    private int functions;

    Operands(RelNode input) {
      this.input = input;
      this.builder = input.getCluster().getRexBuilder();
    }

    @Override
    public RexNode visitOver(RexOver over) {
      windows++;
      RexNode visited = super.visitOver(over);
      windows--;
      return visited;
    }

    @Override
    public RexNode visitCall(RexCall call) {
      int depth = LOGIC.contains(call.getKind()) ? 0 : 1;
      functions += depth;
      RexNode visited = super.visitCall(call);
      functions -= depth;
      return visited;
    }

    private RexNode taken(RexNode operand) {
      taken.add(operand);
      return builder.makeInputRef(
          operand.getType(), input.getRowType().getFieldCount() + taken.size() - 1);
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subquery) {
      boolean membership = subquery.isA(SqlKind.IN) || subquery.isA(SqlKind.SOME);
      if (windows > 0 || (functions > 0 && membership && subquery.getType().isNullable())) {
        return taken(subquery);
      }
      if (subquery.getOperands().stream()
          .allMatch(operand -> RexUtil.SubQueryFinder.find(operand) == null)) {
        return subquery;
      }
      List<RexNode> operands = new ArrayList<>();
      for (RexNode operand : subquery.getOperands()) {
        operands.add(RexUtil.SubQueryFinder.find(operand) == null ? operand : taken(operand));
      }
      return subquery.clone(subquery.getType(), operands);
    }

    /** The input with the operands behind its columns, which have a variable of their own. */
    Project computed(Set<CorrelationId> variables) {
      List<RexNode> columns = new ArrayList<>(builder.identityProjects(input.getRowType()));
      List<String> names = new ArrayList<>(input.getRowType().getFieldNames());
      for (int i = 0; i < taken.size(); i++) {
        columns.add(taken.get(i));
        names.add("$operand" + i);
      }
      if (variables.isEmpty()) {
        return Plans.project(input, columns, names);
      }
      CorrelationId own = input.getCluster().createCorrel();
      List<RexNode> renamed =
          Rewrites.subqueryPlans(
                  plan -> DeduplicateCorrelateVariables.go(builder, own, variables, plan))
              .apply(columns);
      return LogicalProject.create(input, List.of(), renamed, names, Set.of(own));
    }
  }
}
