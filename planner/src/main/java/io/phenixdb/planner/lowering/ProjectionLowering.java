package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.optimizer.adapter.segment.FirstRows;
import io.phenixdb.planner.optimizer.adapter.segment.SkipScanLowering;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;

/** Lowers projections and filters. Confined to one query. */
record ProjectionLowering(RelLowering lowering, SkipScanLowering skips) {

  PhysicalPlan filter(Filter filter) {
    PhysicalPlan input = lowering.lower(filter.getInput());
    Expression condition = lowering.expression(filter.getCondition());
    return new PhysicalPlan.Filter(
        withFirstPlaces(input, condition),
        condition,
        lowering.columns(filter.getRowType()),
        lowering.notes(filter));
  }

  /** The input of a filter. If that bounds a row number, a window needs only its first rows. */
  private PhysicalPlan withFirstPlaces(PhysicalPlan input, Expression condition) {
    if (!(input instanceof PhysicalPlan.Project project
            && project.input() instanceof PhysicalPlan.Window window)
        || !project.expressions().stream().allMatch(RepeatedParts::isRepeatable)
        || CallOrder.isIn(project)
        || !RepeatedParts.isRepeatable(condition)
        || CallOrder.isIn(condition)) {
      return input;
    }
    PhysicalPlan rows =
        skips.narrowed(window.input(), FirstRows.of(window, project.expressions(), condition));
    return rows.equals(window.input())
        ? input
        : new PhysicalPlan.Project(
            new PhysicalPlan.Window(
                rows,
                window.partitionBy(),
                window.orderBy(),
                window.calls(),
                window.columns(),
                window.notes()),
            project.expressions(),
            project.columns(),
            project.notes());
  }

  PhysicalPlan project(Project project) {
    if (project.containsOver()) {
      return new WindowLowering(lowering, project).lower();
    }
    List<Expression> lowered = new ArrayList<>();
    for (RexNode expression : project.getProjects()) {
      lowered.add(lowering.expression(expression));
    }
    boolean readsNothing = RelOptUtil.InputFinder.bits(project.getProjects(), null).isEmpty();
    PhysicalPlan input =
        readsNothing ? lowering.lowerRows(project.getInput()) : lowering.lower(project.getInput());
    if (input instanceof PhysicalPlan.Project inner && picksColumns(inner)) {
      lowered =
          ColumnPositions.moved(
              lowered, position -> ((Expression.Column) inner.expressions().get(position)).index());
      input = inner.input();
    }
    if (isIdentity(lowered, input)) {
      return input;
    }
    return new PhysicalPlan.Project(
        input,
        lowered,
        PhysicalPlans.typed(lowering.columns(project.getRowType()), lowered),
        lowering.notes(project));
  }

  private static boolean picksColumns(PhysicalPlan.Project project) {
    return project.expressions().stream().allMatch(Expression.Column.class::isInstance);
  }

  private static boolean isIdentity(List<Expression> expressions, PhysicalPlan input) {
    if (expressions.size() != input.columns().size()) {
      return false;
    }
    for (int i = 0; i < expressions.size(); i++) {
      if (!(expressions.get(i) instanceof Expression.Column column) || column.index() != i) {
        return false;
      }
    }
    return true;
  }
}
