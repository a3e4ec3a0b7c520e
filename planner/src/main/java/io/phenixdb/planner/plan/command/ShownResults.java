package io.phenixdb.planner.plan.command;

import io.phenixdb.planner.plan.command.PlannedStatement.Modification;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.EnumType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Results as clients read them: the values of enumerations are texts, their labels. Stateless. */
public final class ShownResults {
  /** The name of a modification whose rows are converted. */
  private static final String CHANGED = "$changed";

  private ShownResults() {}

  /** A statement whose result has types that clients know. */
  public static PlannedStatement of(PlannedStatement statement) {
    return switch (statement) {
      case Query query -> of(query);
      case Modification modification -> of(modification);
      default -> statement;
    };
  }

  /** A query whose columns are of types that clients know. */
  public static Query of(Query query) {
    return isShown(query.plan().columns())
        ? query
        : query.with(ShownResults::converted, columns(query.columns()));
  }

  /** The same for what a modification returns. */
  public static Modification of(Modification statement) {
    return isShown(statement.plan().columns())
        ? statement
        : followedBy(statement, ShownResults::of);
  }

  /** A modification whose returned rows pass through further operators. */
  public static Modification followedBy(Modification statement, UnaryOperator<Query> operators) {
    ModifyPlan plan = statement.plan();

    List<PhysicalPlan.NamedQuery> parts = new ArrayList<>();
    Set<String> counted = new HashSet<>();
    PhysicalPlan last = plan;
    if (plan instanceof ModifyPlan.WithModifications all) {
      parts.addAll(all.parts());
      counted.addAll(all.counted());
      last = all.last();
    }
    if (last instanceof ModifyPlan) {
      parts.add(new PhysicalPlan.NamedQuery(CHANGED, last));
      counted.add(CHANGED);
      last = new PhysicalPlan.WorkingTable(CHANGED, last.columns(), plan.notes());
    }
    Query result = operators.apply(new Query(last, statement.columns(), statement.parameters()));
    return new Modification(
        new ModifyPlan.WithModifications(
            parts, result.plan(), result.plan().columns(), plan.notes(), counted),
        result.columns(),
        statement.parameters());
  }

  private static boolean isShown(List<PlanColumn> columns) {
    return columns.stream().allMatch(column -> column.type().shown().equals(column.type()));
  }

  private static PhysicalPlan converted(PhysicalPlan plan) {
    List<Expression> values = new ArrayList<>();
    for (int i = 0; i < plan.columns().size(); i++) {
      values.add(shown(new Expression.Column(i, plan.columns().get(i).type())));
    }
    return new PhysicalPlan.Project(plan, values, shown(plan.columns()), plan.notes());
  }

  private static Expression shown(Expression value) {
    DataType type = value.type().shown();
    return type.equals(value.type()) ? value : new Expression.Cast(value, type, false);
  }

  private static List<PlanColumn> shown(List<PlanColumn> columns) {
    return columns.stream()
        .map(column -> new PlanColumn(column.name(), column.type().shown(), column.nullable()))
        .toList();
  }

  private static List<ResultColumn> columns(List<ResultColumn> columns) {
    return columns.stream()
        .map(column ->
            new ResultColumn(
                column.label(),
                column.type().shown(),
                column.nullable(),
                column.schema(),
                column.table(),
                column.column(),
                column.autoIncrement(),
                column.type().anyEnumeration() instanceof EnumType labels ? labels.id() : 0,
                column.isVoid(),
                column.computed(),
                column.domainId()))
        .toList();
  }
}
