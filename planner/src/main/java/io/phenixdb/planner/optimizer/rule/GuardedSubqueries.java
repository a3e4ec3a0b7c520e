package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelHomogeneousShuttle;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Correlated subqueries behind a condition: {@code CASE WHEN d <> 0 THEN (SELECT MAX(v) / d ...)
 * END}. Decorrelation computes them for every outer row, so the condition is put around what they
 * compute too, which may fail for the others:
 *
 * <pre>
 * CASE WHEN c THEN (SELECT e ...) END  =>  CASE WHEN c THEN (SELECT CASE WHEN c THEN e END ...) END
 * </pre>
 *
 * <p>This covers the subqueries that {@link LazySubqueries} leaves to become joins. In a filter,
 * the conditions on an outer row come before them.
 */
final class GuardedSubqueries extends RelHomogeneousShuttle {

  @Override
  public RelNode visit(RelNode other) {
    RelNode rel = super.visit(other);
    boolean outer =
        (rel instanceof Project project && !project.getVariablesSet().isEmpty())
            || (rel instanceof Filter filter && !filter.getVariablesSet().isEmpty());
    RelNode guarded = outer ? rel.accept(new Guards(rel)) : rel;
    return guarded instanceof Filter filter ? afterSelection(filter) : guarded;
  }

  /** A filter whose subqueries that may fail see only the rows that the outer row selects. */
  private static RelNode afterSelection(Filter filter) {
    List<RexNode> terms = RelOptUtil.conjunctions(filter.getCondition());
    List<RexNode> selection =
        terms.stream()
            .filter(term -> RexUtil.SubQueryFinder.find(term) == null)
            .filter(term -> RexUtil.containsCorrelation(term) && RexUtil.isDeterministic(term))
            .toList();
    if (selection.isEmpty() || !hasFallibleSubquery(filter.getCondition())) {
      return filter;
    }
    terms.removeAll(selection);
    return filter.copy(
        filter.getTraitSet(),
        Plans.filter(filter.getInput(), selection),
        RexUtil.composeConjunction(filter.getCluster().getRexBuilder(), terms));
  }

  private static boolean hasFallibleSubquery(RexNode node) {
    return (node instanceof RexSubQuery subquery && LazySubqueries.mayFail(subquery))
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(GuardedSubqueries::hasFallibleSubquery));
  }

  /** Walks through expressions over one input, with the conditions under which a place counts. */
  private static final class Guards extends RexShuttle {
    private final RelDataType row;
    private final Set<CorrelationId> variables;
    private final RexBuilder builder;
    private List<RexNode> conditions = List.of();

    Guards(RelNode rel) {
      this.row = rel.getInput(0).getRowType();
      this.variables = rel.getVariablesSet();
      this.builder = rel.getCluster().getRexBuilder();
    }

    @Override
    public RexNode visitCall(RexCall call) {
      if (RexUtil.SubQueryFinder.find(call) == null) {
        return call;
      }
      return switch (call.getKind()) {
        case CASE -> choice(call);
        case AND -> chain(call, SqlStdOperatorTable.IS_NOT_FALSE);
        case OR -> chain(call, SqlStdOperatorTable.IS_NOT_TRUE);
        case COALESCE -> chain(call, SqlStdOperatorTable.IS_NULL);
        default -> super.visitCall(call);
      };
    }

    private RexNode choice(RexCall call) {
      List<RexNode> operands = call.getOperands();
      List<RexNode> visited = new ArrayList<>();
      List<RexNode> guard = new ArrayList<>();
      for (int i = 0; i + 1 < operands.size(); i += 2) {
        visited.add(under(guard, operands.get(i)));
        List<RexNode> chosen = new ArrayList<>(guard);
        chosen.add(operands.get(i));
        visited.add(under(chosen, operands.get(i + 1)));
        guard.add(builder.makeCall(SqlStdOperatorTable.IS_NOT_TRUE, operands.get(i)));
      }
      visited.add(under(guard, operands.getLast()));
      return call.clone(call.getType(), visited);
    }

    /** Each operand of AND, OR and COALESCE counts only where those before it have not decided. */
    private RexNode chain(RexCall call, SqlOperator undecided) {
      List<RexNode> visited = new ArrayList<>();
      List<RexNode> guard = new ArrayList<>();
      for (RexNode operand : call.getOperands()) {
        visited.add(under(guard, operand));
        guard.add(builder.makeCall(undecided, operand));
      }
      return call.clone(call.getType(), visited);
    }

    private RexNode under(List<RexNode> more, RexNode place) {
      List<RexNode> before = conditions;
      conditions = new ArrayList<>(before);
      for (RexNode condition : more) {
        if (RexUtil.SubQueryFinder.find(condition) == null && RexUtil.isDeterministic(condition)) {
          conditions.add(condition);
        }
      }
      RexNode visited = place.accept(this);
      conditions = before;
      return visited;
    }

    @Override
    public RexNode visitSubQuery(RexSubQuery subquery) {
      CorrelationId variable = variable(subquery);
      if (conditions.isEmpty() || variable == null) {
        return subquery;
      }
      RexNode guard = RexUtil.composeConjunction(builder, conditions).accept(outerFields(variable));

      if (subquery.getKind() != SqlKind.SCALAR_QUERY
          || !(subquery.rel instanceof Project project)
          || !(project.getProjects().getFirst() instanceof RexCall value)) {
        return subquery;
      }
      RexNode guarded =
          builder.makeCall(
              SqlStdOperatorTable.CASE, guard, value, builder.makeNullLiteral(value.getType()));
      return subquery.clone(
          LogicalProject.create(
              project.getInput(),
              project.getHints(),
              List.of(guarded),
              project.getRowType().getFieldNames(),
              project.getVariablesSet()));
    }

    /** The variable by which a subquery reads the outer row, or null. */
    private @Nullable CorrelationId variable(RexSubQuery subquery) {
      for (CorrelationId used : RelOptUtil.getVariablesUsed(subquery.rel)) {
        if (variables.contains(used)) {
          return used;
        }
      }
      return null;
    }

    private RexShuttle outerFields(CorrelationId variable) {
      RexNode outer = builder.makeCorrel(row, variable);
      Map<Integer, RexNode> fields = new HashMap<>();
      return Rewrites.substituted(
          field -> fields.computeIfAbsent(field, index -> builder.makeFieldAccess(outer, index)));
    }
  }
}
