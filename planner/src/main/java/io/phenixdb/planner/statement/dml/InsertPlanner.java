package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.PartAssignment;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.expression.SetFunctions;
import io.phenixdb.planner.binder.query.ModificationBinder;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlBasicCall;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Plans INSERT. Rows of VALUES become expressions directly; a query is planned and its columns
 * converted.
 */
final class InsertPlanner {

  private final StatementScope scope;
  private final InsertStatement statement;
  private final TargetTable target;
  private final List<Integer> columns;

  /** The ordinals of the columns that a row has a value other than DEFAULT for. */
  private final Set<Integer> given = new HashSet<>();

  /** The ordinals of the columns that a row has DEFAULT for. */
  private final Set<Integer> defaulted = new HashSet<>();

  InsertPlanner(InsertStatement statement, StatementScope scope) {
    this(
        statement,
        TargetTable.of(statement.getTargetTable(), statement.alias(), scope, Privilege.INSERT),
        scope);
  }

  InsertPlanner(InsertStatement statement, TargetTable target, StatementScope scope) {
    this.scope = scope;
    this.statement = statement;
    this.target = target;
    if (target.view() != null && statement.conflict() != null) {
      // Resolving the view again checks the privilege that the clause needs.
      TargetTable conflicting =
          TargetTable.of(
              statement.getTargetTable(),
              statement.alias(),
              scope,
              statement.conflict().isDoNothing() ? Privilege.SELECT : Privilege.UPDATE);
      if (target.isTriggeredView() || conflicting.isTriggeredView()) {
        throw StatementErrors.unsupported(
            statement.conflict(),
            "ON CONFLICT is not supported for a view with INSTEAD OF triggers",
            null);
      }
    }
    this.columns =
        statement.isDefaultValues() ? List.of() : target.ordinals(statement.getTargetColumnList());
    target.noteAssigned(columns, scope.context());
  }

  PlannedStatement.Modification plan() {

    PhysicalPlan input = target.generated(scope).computed(input(), 0);
    ReturningClause returning =
        new ReturningPlanner(statement.returning(), SqlKind.INSERT, Namespace.EMPTY, target, scope)
            .plan(List.of());
    ModifyPlan.OnConflict conflict =
        statement.conflict() == null
            ? null
            : new ConflictPlanner(scope, target).plan(statement.conflict());

    List<Integer> identities = new ArrayList<>();
    for (int ordinal : columns) {
      if (isIdentity(ordinal) && !target.isOverridden(ordinal, statement.overriding())) {
        identities.add(ordinal);
      }
    }
    boolean readable = conflict != null || !returning.expressions().isEmpty();
    List<ModifyPlan.Check> checks = new ArrayList<>(target.checks(scope));
    checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.INSERT_POLICY, readable));
    if (conflict != null && conflict.update() != null) {
      checks.addAll(target.policyChecks(scope, ModifyPlan.Check.Rule.UPDATE_POLICY, true));
    }

    ModifyPlan.Insert plan =
        new ModifyPlan.Insert(
            target.definition(),
            target.partitionId(),
            input,
            conflict,
            identities,
            checks,
            returning.expressions(),
            returning.planColumns(),
            input.notes(),
            ForeignChanges.insert(target, given, defaulted, scope));
    return returning.modification(plan, target, scope);
  }

  /** The rows to insert, with a value for each column of the table. */
  PhysicalPlan input() {
    if (statement.isDefaultValues()) {
      return values(List.of(fullRow(List.of())));
    }
    SqlNode source = statement.getSource();
    if (source.getKind() != SqlKind.VALUES || !(source instanceof SqlBasicCall written)) {
      return query(source);
    }
    SqlCall rows =
        SqlStdOperatorTable.VALUES.createCall(
            written.getParserPosition(),
            written.getOperandList().stream()
                .map(row ->
                    SqlStdOperatorTable.ROW.createCall(
                        row.getParserPosition(),
                        ModificationBinder.spread(DefaultFlags.items(row), scope.context())))
                .toList());
    boolean returnsSets = rows.operandCount() == 1 && SetFunctions.areCalledIn(rows);
    if (!returnsSets && rows(rows) instanceof PhysicalPlan direct) {
      return direct;
    }
    DefaultFlags flags = DefaultFlags.of(rows);
    SqlNode query = rows;
    if (returnsSets) {
      SqlNodeList items =
          SqlNodeList.of(rows.getParserPosition(), flags.flagged(flags.rows().getFirst()));
      query = Selects.of(rows.getParserPosition(), items, null, null);
    } else if (!flags.positions().isEmpty()) {
      query = Trees.values(flags.rows().stream().map(flags::flagged).map(Trees::row).toList());
    }
    return flags.positions().isEmpty() ? query(query) : withDefaults(query, flags);
  }

  /** VALUES that need a query and have DEFAULT among them. */
  private PhysicalPlan withDefaults(SqlNode query, DefaultFlags flags) {
    int width = flags.rows().getFirst().size();
    checkCount(width, statement.getSource());
    flags.rows().forEach(this::noteSources);
    PhysicalPlan plan = scope.query(query, types().subList(0, width)).plan();
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < width; i++) {
      DataType type = types().get(i);
      Expression value =
          ScalarList.cast(new Expression.Column(i, plan.columns().get(i).type()), type);
      int flag = flags.positions().indexOf(i);
      row.add(
          flag < 0
              ? value
              : new Expression.Case(
                  List.of(new Expression.Column(width + flag, DataType.BOOLEAN)),
                  List.of(ScalarList.cast(target.defaultValue(columns.get(i), scope), type)),
                  value,
                  type));
    }
    return new PhysicalPlan.Project(plan, typed(fullRow(row)), tableColumns(), plan.notes());
  }

  /** Notes which columns a row of VALUES gives, and checks that it may. */
  private void noteSources(List<SqlNode> items) {
    for (int i = 0; i < columns.size(); i++) {
      if (i >= items.size() || DefaultFlags.isDefault(items.get(i))) {
        defaulted.add(columns.get(i));
      } else {
        var _ = target.takes(columns.get(i), statement.overriding(), items.get(i));
        given.add(columns.get(i));
      }
    }
  }

  /** The types of the columns that the statement gives values for. */
  private List<DataType> types() {
    return columns.stream()
        .map(ordinal -> target.definition().columns().get(ordinal).type())
        .toList();
  }

  private @Nullable PhysicalPlan rows(SqlCall rows) {
    ScalarList scalars = new ScalarList(scope);
    List<List<Integer>> slots = new ArrayList<>();
    int checkedWidth = -1;
    for (SqlNode row : rows.getOperandList()) {
      List<SqlNode> items = DefaultFlags.items(row);
      if (items.size() != checkedWidth) {
        checkCount(items.size(), row);
        checkedWidth = items.size();
      }
      noteSources(items);
      List<Integer> rowSlots = new ArrayList<>();
      for (int i = 0; i < columns.size(); i++) {
        ColumnDefinition column = target.definition().columns().get(columns.get(i));
        rowSlots.add(
            i >= items.size() || DefaultFlags.isDefault(items.get(i))
                ? scalars.add(target.defaultValue(columns.get(i), scope))
                : scalars.add(items.get(i), column.type()));
      }
      slots.add(rowSlots);
    }
    List<Expression> expressions = scalars.expressions();
    if (expressions == null) {
      return null;
    }
    List<List<Expression>> full = new ArrayList<>();
    for (List<Integer> rowSlots : slots) {
      full.add(fullRow(rowSlots.stream().map(expressions::get).toList()));
    }
    return values(full);
  }

  private boolean isIdentity(int ordinal) {
    return target.definition().columns().get(ordinal).identity() != IdentityKind.NONE;
  }

  /** A row may give fewer values than the table has columns when the text names no columns. */
  private void checkCount(int given, SqlNode row) {
    var _ = target.ordinals(statement.getTargetColumnList(), given, row);
  }

  /** All columns of the table in order: the given ones, defaults for the rest. */
  private List<Expression> fullRow(List<Expression> given) {
    List<Expression> row = new ArrayList<>();
    for (int ordinal = 0; ordinal < target.columnCount(); ordinal++) {
      int position = columns.indexOf(ordinal);
      row.add(
          position >= 0
                  && position < given.size()
                  && !target.isOverridden(ordinal, statement.overriding())
              ? given.get(position)
              : target.defaultValue(ordinal, scope));
    }
    return row;
  }

  private PhysicalPlan values(List<List<Expression>> rows) {
    return new PhysicalPlan.Values(
        rows, tableColumns(), new PlanNotes(rows.size(), rows.size(), List.of()));
  }

  /** Any of them may be NULL until the constraints have been checked. */
  private List<PlanColumn> tableColumns() {
    return target.definition().columns().stream()
        .map(column -> new PlanColumn(column.name(), column.type(), true))
        .toList();
  }

  /** A query whose assignments to parts of columns know the types of these columns. */
  private SqlNode withTypedParts(SqlNode source) {
    if (!(source instanceof SqlSelect select)
        || select.getSelectList().size() != columns.size()
        || select.getSelectList().stream().allMatch(item -> PartAssignment.of(item) == null)) {
      return source;
    }
    SqlNodeList items = new SqlNodeList(source.getParserPosition());
    for (int i = 0; i < columns.size(); i++) {
      items.add(
          Assigned.to(
              target.definition().columns().get(columns.get(i)).type(),
              select.getSelectList().get(i)));
    }
    SqlSelect typed = SqlNode.clone(select);
    typed.setSelectList(items);
    return typed;
  }

  private PhysicalPlan query(SqlNode source) {
    given.addAll(columns);
    PlannedStatement.Query query = scope.query(withTypedParts(source), types());
    PhysicalPlan plan = query.plan();
    checkCount(query.columns().size(), source);
    List<Expression> row = new ArrayList<>();
    for (int i = 0; i < query.columns().size(); i++) {
      var _ = target.takes(columns.get(i), statement.overriding(), source);
      row.add(new Expression.Column(i, plan.columns().get(i).type()));
    }
    return new PhysicalPlan.Project(plan, typed(fullRow(row)), tableColumns(), plan.notes());
  }

  /** The expressions in exactly the columns' types. */
  private List<Expression> typed(List<Expression> row) {
    List<Expression> typed = new ArrayList<>();
    for (int i = 0; i < row.size(); i++) {
      ColumnDefinition column = target.definition().columns().get(i);
      typed.add(ScalarList.cast(row.get(i), column.type()));
    }
    return typed;
  }
}
