package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.planner.binder.query.BoundModification;
import io.phenixdb.planner.binder.query.BoundModification.Action;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Lowers a bound modification to the input of its {@link ModifyPlan}. For a MERGE, each column is a
 * CASE over the number of the action that a row takes. Used once.
 */
final class ActionInput {
  // The actions in the first column of the input of a MERGE.
  private static final int NONE = 0;
  private static final int REFUSED = 4;

  private final BoundModification bound;
  private final TargetTable target;
  private final StatementScope scope;
  private final StatementScope.Part part;
  private final Expressions make;
  private final Algebra algebra;

  /** The rows, and the types of their carried columns with their collations. */
  record Rows(PhysicalPlan plan, List<DataType> carried) {}

  ActionInput(
      BoundModification bound, TargetTable target, StatementScope scope, StatementScope.Part part) {
    this.bound = bound;
    this.target = target;
    this.scope = scope;
    this.part = part;
    this.make = part.expressions().make();
    this.algebra = part.expressions().algebra();
  }

  /** The input of an UPDATE. That of a view with INSTEAD OF triggers ends with the old row. */
  Rows ofUpdate(List<RexInputRef> carried) {
    BoundModification.Assignments set = bound.actions().getFirst().assignments();
    List<RexNode> columns = new ArrayList<>(List.of(bound.rowId()));
    bound.oldRow().forEach(old -> columns.add(set.values().getOrDefault(columns.size() - 1, old)));
    columns.addAll(target.isTriggeredView() ? bound.oldRow() : List.of());
    Rows rows = planned(algebra.extend(bound.rows(), set.shared()), columns, carried);
    PhysicalPlan plan = typed(rows.plan(), 1);
    List<Expression> row = columnsOf(plan);
    set.defaults().forEach(ordinal -> row.set(1 + ordinal, defaultOfUpdate(ordinal)));
    return new Rows(projected(plan, row), rows.carried());
  }

  /** The input of a DELETE, with the old row if it is needed. */
  Rows ofDelete(boolean withRow, List<RexInputRef> carried) {
    List<RexNode> columns = new ArrayList<>(List.of(bound.rowId()));
    columns.addAll(withRow ? bound.oldRow() : List.of());
    Rows rows = planned(bound.rows(), columns, carried);
    return new Rows(typed(rows.plan(), 1), rows.carried());
  }

  /** The input of a MERGE. That of a view with INSTEAD OF triggers ends with the old row. */
  Rows ofMerge(List<RexInputRef> carried) {
    List<Action> actions = bound.actions();
    RexNode first =
        make.choice(
            actions.stream().map(Action::condition).toList(),
            IntStream.rangeClosed(0, actions.size()).mapToObj(make::integer).toList());
    // The conditions may be volatile, so each row tests them once.
    RexInputRef chosen = algebra.newColumn(first.getType());
    Map<RexNode, RexInputRef> shared = new LinkedHashMap<>();
    List<RexNode> tests = new ArrayList<>();
    List<RexNode> codes = new ArrayList<>();
    for (Action action : actions) {
      RexNode test = make.condition(SqlStdOperatorTable.EQUALS, chosen, make.integer(tests.size()));
      tests.add(test);
      codes.add(
          make.choice(
              List.of(action.permitted()),
              List.of(make.integer(code(action)), make.integer(REFUSED))));
      action
          .assignments()
          .shared()
          .forEach((value, column) -> shared.put(make.when(test, value), column));
    }
    codes.add(make.integer(NONE));
    List<RexNode> columns =
        new ArrayList<>(List.of(chosen, make.choice(tests, codes), bound.rowId()));
    IntStream.range(0, target.columnCount()).forEach(ordinal -> columns.add(value(ordinal, tests)));
    columns.addAll(target.isTriggeredView() ? bound.oldRow() : List.of());
    Rows rows =
        planned(
            algebra.extend(algebra.extend(bound.rows(), Map.of(first, chosen)), shared),
            columns,
            carried);
    return new Rows(withDefaults(typed(rows.plan(), 3)), rows.carried());
  }

  private static int code(Action action) {
    return switch (action.kind()) {
      case NOTHING -> NONE;
      case INSERT -> 1;
      case UPDATE -> 2;
      case DELETE -> 3;
      case REMAINDER -> 5;
    };
  }

  /** The value of a column in a MERGE. The old one is NULL where there is no old row. */
  private RexNode value(int ordinal, List<RexNode> tests) {
    List<RexNode> conditions = new ArrayList<>();
    List<RexNode> results = new ArrayList<>();
    for (int i = 0; i < tests.size(); i++) {
      if (bound.actions().get(i).assignments().values().get(ordinal) instanceof RexNode value) {
        conditions.add(tests.get(i));
        results.add(value);
      }
    }
    results.add(bound.oldRow().get(ordinal));
    return conditions.isEmpty() ? results.getFirst() : make.choice(conditions, results);
  }

  /** Fills in the defaults of a MERGE, and drops the number of the action from the first column. */
  private PhysicalPlan withDefaults(PhysicalPlan plan) {
    List<Expression> row = columnsOf(plan);
    Expression chosen = row.removeFirst();
    for (int i = 0; i < bound.actions().size(); i++) {
      Action action = bound.actions().get(i);
      Expression test =
          new Expression.Call(
              LogicOperator.EQUAL,
              List.of(chosen, new Expression.Constant((long) i, chosen.type())),
              DataType.BOOLEAN);
      for (int ordinal : action.assignments().defaults()) {
        Expression other = row.get(2 + ordinal);
        boolean updates = action.kind() == MergeAction.Kind.UPDATE;
        Expression value =
            updates ? target.defaultOfUpdate(ordinal, scope) : target.defaultValue(ordinal, scope);
        if (updates || !ForeignChanges.isNull(value)) {
          row.set(
              2 + ordinal,
              new Expression.Case(
                  List.of(test),
                  List.of(ScalarList.cast(value, other.type())),
                  other,
                  other.type()));
        }
      }
    }
    return projected(plan, row);
  }

  private Expression defaultOfUpdate(int ordinal) {
    if (!target.definition().columns().get(ordinal).isGenerated()) {
      ForeignChanges.requireLocalDefault(target, ordinal, scope, "in an UPDATE");
    }
    return target.defaultOfUpdate(ordinal, scope);
  }

  private Rows planned(Relation rows, List<RexNode> own, List<RexInputRef> carried) {
    List<RexNode> all = Stream.concat(own.stream(), carried.stream()).toList();
    Query query = part.intermediate(BoundQuery.of(algebra.project(rows, all, null)));
    return new Rows(
        query.plan(), query.columns().stream().skip(own.size()).map(ResultColumn::type).toList());
  }

  /** The plan with the table's columns, from {@code first} on, in exactly the table's types. */
  private PhysicalPlan typed(PhysicalPlan plan, int first) {
    List<Expression> row = columnsOf(plan);
    for (int i = first; i < Math.min(row.size(), first + target.columnCount()); i++) {
      row.set(i, ScalarList.cast(row.get(i), target.definition().columns().get(i - first).type()));
    }
    return projected(plan, row);
  }

  /** References to the columns of a plan, in a list that can be changed. */
  static List<Expression> columnsOf(PhysicalPlan plan) {
    List<Expression> row = new ArrayList<>();
    plan.columns().forEach(column -> row.add(new Expression.Column(row.size(), column.type())));
    return row;
  }

  /** Some expressions over a plan; the plan itself if they are its columns. */
  static PhysicalPlan projected(PhysicalPlan plan, List<Expression> row) {
    if (row.equals(columnsOf(plan))) {
      return plan;
    }
    List<PlanColumn> columns = new ArrayList<>();
    for (Expression value : row) {
      PlanColumn named = plan.columns().get(plan.columns().size() - row.size() + columns.size());
      columns.add(
          value instanceof Expression.Column
              ? named
              : new PlanColumn(named.name(), value.type(), true));
    }
    return new PhysicalPlan.Project(plan, row, columns, plan.notes());
  }
}
