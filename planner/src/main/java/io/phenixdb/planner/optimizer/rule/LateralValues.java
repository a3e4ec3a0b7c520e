package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;

/**
 * Computes a lateral query without FROM, which only names some values, beside the left row.
 *
 * <pre>
 * Correlate                          Project(a, a + 1)
 *   t                          =&gt;      t
 *   Project($0.a + 1)
 *     Values(one row)
 * </pre>
 *
 * <p>Stateless.
 */
final class LateralValues {
  private LateralValues() {}

  /** The plan and the plans of its subqueries without such joins. */
  static RelNode of(RelNode plan) {
    return new NestedQueries(query -> Rewrites.bottomUp(query, LateralValues::projected))
        .rewritten(plan);
  }

  private static RelNode projected(RelNode rel) {
    if (!(rel instanceof Correlate join
        && join.getJoinType().projectsRight()
        && join.getRight() instanceof Project values
        && isOfOneRow(values))) {
      return rel;
    }
    List<RexNode> columns = Plans.columns(join.getLeft());
    RexShuttle local =
        new RexShuttle() {
          @Override
          public RexNode visitFieldAccess(RexFieldAccess access) {
            return access.getReferenceExpr() instanceof RexCorrelVariable row
                    && row.id.equals(join.getCorrelationId())
                ? columns.get(access.getField().getIndex())
                : super.visitFieldAccess(access);
          }
        };
    columns.addAll(local.apply(values.getProjects()));
    boolean nested = NestedQueries.areAt(values);
    return RelOptUtil.createCastRel(
        LogicalProject.create(
            join.getLeft(),
            List.of(),
            columns,
            join.getRowType().getFieldNames(),
            nested ? Set.of(join.getCorrelationId()) : Set.of()),
        join.getRowType(),
        false);
  }

  private static boolean isOfOneRow(Project project) {
    return project.getInput() instanceof Values row
        && row.getTuples().size() == 1
        && !project.containsOver()
        && project.getVariablesSet().isEmpty()
        && project.getProjects().stream().noneMatch(RexUtil::containsInputRef);
  }
}
