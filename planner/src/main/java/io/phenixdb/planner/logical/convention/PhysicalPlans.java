package io.phenixdb.planner.logical.convention;

import io.phenixdb.planner.logical.scalar.RexLowering;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;

/** Builds projections over physical plans. Stateless. */
public final class PhysicalPlans {
  private PhysicalPlans() {}

  /** A plan whose columns have exactly the given types. */
  public static PhysicalPlan converted(PhysicalPlan plan, List<PlanColumn> columns) {
    List<Expression> casts = new ArrayList<>();
    boolean needed = false;
    for (int i = 0; i < columns.size(); i++) {
      DataType from = plan.columns().get(i).type();
      Expression column = new Expression.Column(i, from);
      Expression cast = RexLowering.cast(column, columns.get(i).type(), false);
      needed |= cast != column;
      casts.add(cast);
    }
    return needed ? new PhysicalPlan.Project(plan, casts, columns, plan.notes()) : plan;
  }

  /** Some columns of a plan under the names and with the nullability of others. */
  public static PhysicalPlan picked(
      PhysicalPlan input, List<Integer> positions, List<PlanColumn> columns) {
    List<Expression> picked = new ArrayList<>();
    for (int position : positions) {
      picked.add(new Expression.Column(position, input.columns().get(position).type()));
    }
    return new PhysicalPlan.Project(input, picked, typed(columns, picked), input.notes());
  }

  /** Output columns have the types of the expressions behind them. */
  public static List<PlanColumn> typed(List<PlanColumn> columns, List<Expression> expressions) {
    List<PlanColumn> typed = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      typed.add(
          new PlanColumn(
              columns.get(i).name(), expressions.get(i).type(), columns.get(i).nullable()));
    }
    return typed;
  }
}
