package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexNode;

/** Lowers projections and filters. Confined to one query. */
record ProjectionLowering(RelLowering lowering) {

  PhysicalPlan filter(Filter filter) {
    return new PhysicalPlan.Filter(
        lowering.lower(filter.getInput()),
        lowering.expression(filter.getCondition()),
        lowering.columns(filter.getRowType()),
        lowering.notes(filter));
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
