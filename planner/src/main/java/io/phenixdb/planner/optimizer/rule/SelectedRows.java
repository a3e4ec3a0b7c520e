package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.Failure;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Rewrites a subquery so that what may fail is computed after the conditions on the outer row.
 * Those become a join, and anything that does not depend on them would be computed for all rows.
 *
 * <pre>
 * Filter(k = $0.k AND f(v))   =&gt;   Filter(k = $0.k AND CASE WHEN k = $0.k THEN f(v) END)
 *
 * Filter(k = $0.k)                 Project(f(v))
 *   Project(f(v))             =&gt;     Filter(k = $0.k)
 * </pre>
 *
 * <p>Stateless.
 */
final class SelectedRows {
  private SelectedRows() {}

  /** The right side of a lateral join, rewritten. */
  static RelNode computedFirst(RelNode right) {
    return Rewrites.bottomUp(
        right,
        rel ->
            rel instanceof Filter filter && Dependence.readsOuterRow(filter)
                ? filtered(filter)
                : rel);
  }

  /** Whether a condition is computed only for the rows that the outer row selects. */
  static boolean isGuarded(RexNode term) {
    return term.isA(SqlKind.CASE)
        && RexUtil.containsCorrelation(((RexCall) term).getOperands().getFirst());
  }

  private static RelNode filtered(Filter filter) {
    if (filter.getInput() instanceof Project project && hasFallibleColumn(project)) {
      RexNode condition = RelOptUtil.pushPastProject(filter.getCondition(), project);
      return Plans.withInput(
          project, 0, filtered(LogicalFilter.create(project.getInput(), condition)));
    }
    if (filter.getInput() instanceof Filter below) {
      return filtered(
          (Filter)
              Plans.filter(below.getInput(), List.of(below.getCondition(), filter.getCondition())));
    }
    return mayProtect(filter)
        ? filter
        : Plans.withCondition(
            filter, condition -> guarded(condition, filter.getCluster().getRexBuilder()));
  }

  private static boolean hasFallibleColumn(RelNode rel) {
    return rel instanceof Project project
        && !project.containsOver()
        && (Failure.forSomeRows(project) == Failure.POSSIBLE
            || hasFallibleColumn(project.getInput()));
  }

  /** A condition whose fallible terms are computed only where those on the outer row hold. */
  static RexNode guarded(RexNode condition, RexBuilder builder) {
    List<RexNode> terms = RelOptUtil.conjunctions(condition);
    List<RexNode> guards =
        terms.stream()
            .filter(
                term -> RexUtil.containsCorrelation(term) && !needsGuard(term) && !isGuarded(term))
            .toList();
    List<RexNode> fallible = terms.stream().filter(SelectedRows::needsGuard).toList();
    if (guards.isEmpty() || fallible.isEmpty()) {
      return condition;
    }
    terms.removeAll(fallible);
    terms.add(after(guards, RexUtil.composeConjunction(builder, fallible), builder));
    return RexUtil.composeConjunction(builder, terms);
  }

  /** A condition that is computed only where some others hold. */
  static RexNode after(List<RexNode> guards, RexNode condition, RexBuilder builder) {
    return builder.makeCall(
        SqlStdOperatorTable.CASE,
        RexUtil.composeConjunction(builder, guards),
        condition,
        builder.makeLiteral(false));
  }

  /**
   * Whether the conditions of a filter may keep something from failing that is computed before a
   * join: the only key among them, or an expression below them. They must then be able to move
   * down.
   */
  private static boolean mayProtect(Filter filter) {
    List<RexNode> terms = RelOptUtil.conjunctions(filter.getCondition());
    return (terms.stream().anyMatch(SelectedRows::isFallibleKey)
            && terms.stream().noneMatch(SelectedRows::isSafeKey))
        || NestedQueries.anyCall(filter.getInput(), SelectedRows::needsGuard);
  }

  /** Whether a condition equates a column with an outer value, and cannot fail for a row. */
  static boolean isSafeKey(RexNode term) {
    return term.isA(SqlKind.EQUALS)
        && !needsGuard(term)
        && ((RexCall) term).getOperands().stream().map(RexUtil::containsInputRef).distinct().count()
            == 2
        && RexUtil.containsCorrelation(term);
  }

  private static boolean isFallibleKey(RexNode term) {
    return term.isA(SqlKind.EQUALS)
        && needsGuard(term)
        && ((RexCall) term)
            .getOperands().stream()
                .allMatch(
                    side -> RexUtil.containsInputRef(side) || RexUtil.containsCorrelation(side));
  }

  private static boolean needsGuard(RexNode term) {
    return Failure.overColumns(term) == Failure.POSSIBLE && !isGuarded(term);
  }
}
