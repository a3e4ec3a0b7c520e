package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.SelectBuilder;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/** Plans UPDATE and DELETE: a query for the row ids, and for the new rows or the old ones. */
record ChangePlanner(StatementScope scope) {

  PlannedStatement.Modification update(UpdateStatement statement) {
    TargetTable target =
        TargetTable.of(statement.getTargetTable(), statement.getAlias(), scope, Privilege.UPDATE);
    return new InheritedChanges(scope)
        .plan(
            statement,
            target,
            target.heirs(statement.getTargetTable(), scope),
            (same, each) -> update((UpdateStatement) same, each));
  }

  private PlannedStatement.Modification update(UpdateStatement statement, TargetTable target) {
    Map<Integer, SqlNode> values = new HashMap<>();
    Map<Integer, Expression> defaults = new HashMap<>();

    for (int i = 0; i < statement.getTargetColumnList().size(); i++) {
      SqlIdentifier name = (SqlIdentifier) statement.getTargetColumnList().get(i);
      SqlNode value = statement.getSourceExpressionList().get(i);
      int ordinal = target.ordinal(name);
      if (values.containsKey(ordinal)) {
        throw StatementErrors.at(
            name, SqlState.DUPLICATE_COLUMN, "column " + name + " is set twice");
      }
      ColumnDefinition column = target.definition().columns().get(ordinal);
      boolean isDefault = value.getKind() == SqlKind.DEFAULT;
      if (column.identity() == IdentityKind.ALWAYS && !isDefault) {
        throw StatementErrors.at(
            name,
            SqlState.GENERATED_ALWAYS,
            "column " + column.name() + " is GENERATED ALWAYS and can be set to DEFAULT only");
      }
      if (!isDefault) {
        target.requireWritable(ordinal, name);
      } else if (!column.isGenerated()) {
        ForeignChanges.requireLocalDefault(target, ordinal, scope, "in an UPDATE");
        defaults.put(ordinal, target.defaultValue(ordinal, scope));
      }
      values.put(ordinal, value);
    }
    List<SqlNode> items = new ArrayList<>();
    items.add(target.rowId());
    for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
      SqlNode value = values.get(ordinal);
      items.add(
          value == null || value.getKind() == SqlKind.DEFAULT
              ? target.column(ordinal)
              : assigned(target, ordinal, value));
    }

    if (target.isTriggeredView()) {
      addColumns(items, target);
    }
    SqlNode from = from(target, Command.UPDATE, statement.from());
    JoinedReturning joined =
        target.isTriggeredView()
            ? null
            : JoinedReturning.of(
                statement.returning(), from, statement.from(), target, false, scope);
    int own = items.size();
    if (joined != null) {
      items.addAll(joined.carried());
    }
    Query rows =
        select(
            new AssignedRows(statement, target)
                .select(items, from, statement.getCondition(), scope),
            target);
    PhysicalPlan input = rows.plan();
    if (!defaults.isEmpty()) {
      input = withDefaults(input, defaults);
    }

    Set<Integer> assigned = new HashSet<>(values.keySet());

    GeneratedColumns generated = target.generated(scope);
    Set<Integer> affected = generated.affectedBy(assigned);
    input = generated.computed(input, 1, affected);
    affected.addAll(assigned);
    ReturningClause returning =
        joined == null
            ? ReturningClause.of(statement.returning(), target, scope)
            : joined.clause(rows, own);
    List<ModifyPlan.Check> checks = new ArrayList<>(target.checksOfUpdate(scope, affected));
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.UPDATE_POLICY, true));

    ModifyPlan.Update plan =
        new ModifyPlan.Update(
            target.definition(),
            target.partitionId(),
            input,
            List.copyOf(affected),
            checks,
            returning.expressions(),
            returning.planColumns(),
            input.notes());
    return returning.modification(plan, target, scope);
  }

  private static PhysicalPlan withDefaults(PhysicalPlan input, Map<Integer, Expression> defaults) {
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < input.columns().size(); i++) {
      Expression value = defaults.get(i - 1);
      row.add(value != null ? value : new Expression.Column(i, input.columns().get(i).type()));
    }
    return new PhysicalPlan.Project(
        input,
        row,
        PlanColumn.orNull(input.columns(), i -> defaults.containsKey(i - 1)),
        input.notes());
  }

  PlannedStatement.Modification delete(DeleteStatement statement) {
    TargetTable target =
        TargetTable.of(statement.getTargetTable(), statement.getAlias(), scope, Privilege.DELETE);
    return new InheritedChanges(scope)
        .plan(
            statement,
            target,
            target.heirs(statement.getTargetTable(), scope),
            (same, each) -> delete((DeleteStatement) same, each));
  }

  private PlannedStatement.Modification delete(DeleteStatement statement, TargetTable target) {
    List<SqlNode> items = new ArrayList<>();
    items.add(target.rowId());

    if (statement.returning() != null || target.isTriggeredView()) {
      addColumns(items, target);
    }
    SqlNode from = from(target, Command.DELETE, statement.using());
    JoinedReturning joined =
        target.isTriggeredView()
            ? null
            : JoinedReturning.of(
                statement.returning(), from, statement.using(), target, true, scope);
    int own = items.size();
    if (joined != null) {
      items.addAll(joined.carried());
    }
    Query rows = select(Selects.of(items, from, statement.getCondition()), target);
    PhysicalPlan input = rows.plan();
    ReturningClause returning =
        statement.returning() == null
            ? ReturningClause.NOTHING
            : joined == null
                ? ReturningClause.of(statement.returning(), target, scope)
                : joined.clause(rows, own);

    ModifyPlan.Delete plan =
        new ModifyPlan.Delete(
            target.definition(),
            target.partitionId(),
            input,
            List.of(),
            returning.expressions(),
            returning.planColumns(),
            input.notes());
    return returning.modification(plan, target, scope);
  }

  private static void addColumns(List<SqlNode> items, TargetTable target) {
    for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
      items.add(target.column(ordinal));
    }
  }

  private static SqlNode from(TargetTable target, Command command, @Nullable SqlNode others) {
    SqlNode rows = target.rows(command);
    return others == null ? rows : SelectBuilder.joined(rows, JoinType.COMMA, others, null);
  }

  private Query select(SqlNode query, TargetTable target) {
    Query rows = scope.query(query);
    return new Query(typed(rows.plan(), 1, target), rows.columns(), rows.parameters());
  }

  /** The plan with the table's columns, from {@code first} on, in exactly the table's types. */
  static PhysicalPlan typed(PhysicalPlan plan, int first, TargetTable target) {
    List<Expression> expressions = new ArrayList<>();
    List<PlanColumn> columns = new ArrayList<>();
    boolean changed = false;
    for (int i = 0; i < plan.columns().size(); i++) {
      PlanColumn column = plan.columns().get(i);
      Expression expression = new Expression.Column(i, column.type());
      if (i >= first && i - first < target.columnCount()) {
        expression =
            ScalarList.cast(expression, target.definition().columns().get(i - first).type());
      }
      changed |= !(expression instanceof Expression.Column);
      expressions.add(expression);
      columns.add(new PlanColumn(column.name(), expression.type(), column.nullable()));
    }
    return changed ? new PhysicalPlan.Project(plan, expressions, columns, plan.notes()) : plan;
  }

  static SqlNode rowId(String alias) {
    return named(Trees.name(alias, HiddenColumns.ROW_ID), "$row");
  }

  static SqlNode column(TargetTable target, int ordinal) {
    return named(Trees.name(target.alias(), target.columnName(ordinal)), "c" + ordinal);
  }

  static SqlNode assigned(TargetTable target, int ordinal, SqlNode value) {
    return named(
        Assigned.to(target.definition().columns().get(ordinal).type(), value), "c" + ordinal);
  }

  static SqlNode named(SqlNode expression, String name) {
    return SqlStdOperatorTable.AS.createCall(
        expression.getParserPosition(), expression, Trees.name(name));
  }
}
