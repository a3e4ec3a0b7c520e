package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Computes a subquery after a small limit, if as a join it would compare all pairs of rows.
 *
 * <pre>
 * Sort(day, limit 5)                                 Project(day, (SELECT ... WHERE b &gt; $0.b))
 *   Project(day, (SELECT ... WHERE b &gt; $0.b))   =&gt;     Sort(day, limit 5)
 * </pre>
 *
 * <p>Stateless.
 */
final class PageSubqueries {
  private PageSubqueries() {}

  /** The projection above the limit; null if the operator is no such page. */
  static @Nullable Project lifted(RelNode rel) {
    if (!(rel instanceof Sort page
            && PerRowJoin.isPage(page)
            && page.getInput() instanceof Project project)
        || project.getVariablesSet().isEmpty()
        || !LimitPushdown.passes(project)) {
      return null;
    }
    // The subqueries read the input's columns, so those keep their positions.
    List<RexNode> below = Plans.columns(project.getInput());
    List<RexNode> above = new ArrayList<>();
    for (RexNode value : project.getProjects()) {
      if (!page.getCollation().getKeys().contains(above.size()) && isQuadratic(value)) {
        above.add(value);
      } else {
        above.add(new RexInputRef(below.size(), value.getType()));
        below.add(value);
      }
    }
    if (above.stream().allMatch(RexInputRef.class::isInstance) || Dependence.isVolatile(project)) {
      return null;
    }
    List<RelFieldCollation> order =
        page.getCollation().getFieldCollations().stream()
            .map(key ->
                key.withFieldIndex(((RexInputRef) above.get(key.getFieldIndex())).getIndex()))
            .toList();
    RelNode rows =
        LogicalProject.create(
            project.getInput(), List.of(), below, (List<String>) null, project.getVariablesSet());
    return LogicalProject.create(
        LogicalSort.create(rows, RelCollations.of(order), page.offset, page.fetch),
        List.of(),
        above,
        project.getRowType(),
        project.getVariablesSet());
  }

  /** Whether a value has a subquery that compares with the outer row, but not for equality. */
  private static boolean isQuadratic(RexNode value) {
    if (value instanceof RexSubQuery subquery) {
      return Plans.has(subquery.rel, TableScan.class)
          && compares(subquery, SqlKind.BINARY_COMPARISON)
          && !compares(subquery, Set.of(SqlKind.EQUALS, SqlKind.IS_NOT_DISTINCT_FROM));
    }
    return value instanceof RexCall call
        && call.getOperands().stream().anyMatch(PageSubqueries::isQuadratic);
  }

  private static boolean compares(RexSubQuery subquery, Set<SqlKind> kinds) {
    return NestedQueries.anyCall(
        subquery.rel, call -> call.isA(kinds) && RexUtil.containsCorrelation(call));
  }
}
