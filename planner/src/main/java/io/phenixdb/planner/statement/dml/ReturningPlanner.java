package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.binder.query.ReturningBinder;
import io.phenixdb.planner.binder.query.ReturningBinder.Returning;
import io.phenixdb.planner.binder.scope.Namespace;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.CallOrder;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * Plans the RETURNING of one modification. The clause is bound first, because it decides which
 * columns of other tables the modification's input carries.
 */
final class ReturningPlanner {
  private final TargetTable target;
  private final StatementScope scope;
  private final StatementScope.Part part;
  private final String workingTable;
  private final SqlKind statement;
  private final @Nullable Returning bound;

  /**
   * Binds the clause of a kind of statement.
   *
   * @param others the names of the statement's other tables
   */
  ReturningPlanner(
      @Nullable SqlNodeList items,
      SqlKind statement,
      Namespace others,
      TargetTable target,
      StatementScope scope) {
    this.target = target;
    this.scope = scope;
    this.statement = statement;
    this.part = scope.part();
    String table = items == null ? "" : scope.workingTable(target.alias());
    this.workingTable = table;
    this.bound =
        items == null
            ? null
            : part.bind((queries, names) ->
                new ReturningBinder(queries, target, names).bind(items, statement, others, table));
  }

  /** The columns of other tables that the clause reads. */
  List<RexInputRef> carried() {
    return bound == null ? List.of() : bound.carried();
  }

  /** The clause, given the types of the {@link #carried} columns with their collations. */
  ReturningClause plan(List<DataType> carried) {
    if (bound == null) {
      return statement == SqlKind.DELETE
          ? ReturningClause.NOTHING
          : ReturningClause.ofKeys(scope.context().generatedKeys(), target.definition());
    }
    if ((target.isTriggeredView() && (bound.readsVersions() || !carried.isEmpty()))
        || (target.definition().isForeign() && bound.readsVersions())) {
      throw StatementErrors.unsupported(
          null,
          "RETURNING cannot read OLD or NEW of a foreign table, nor anything but the row of a view with INSTEAD OF triggers",
          null);
    }
    List<DataType> row =
        target.definition().columns().stream().map(ColumnDefinition::type).toList();
    List<DataType> types =
        Stream.of(row, carried, row, List.of(DataType.BOOLEAN, DataType.BOOLEAN))
            .flatMap(List::stream)
            .toList();
    part.declare(workingTable, types);
    if (part.scalars(bound.query(), false) instanceof StatementScope.Scalars scalars) {
      return new ReturningClause(scalars.expressions(), scalars.columns(), null);
    }
    Query joined = part.result(bound.query());
    // A routine sees which rows are written, so each row is returned before the next is written.
    if (!target.definition().isForeign()
        && CallOrder.isAnywhereIn(joined.plan())
        && part.scalars(bound.query(), true) instanceof StatementScope.Scalars scalars) {
      return new ReturningClause(scalars.expressions(), scalars.columns(), null);
    }
    // Its subqueries become joins with the rows. The old row is fetched only if it is read.
    List<Expression> values = new ArrayList<>();
    List<ResultColumn> columns = new ArrayList<>();
    for (DataType type : types) {
      int position = values.size();
      values.add(
          bound.readsVersions() || position < row.size() + carried.size()
              ? new Expression.Column(position, type)
              : new Expression.Constant(null, type));
      columns.add(new ResultColumn("c" + position, type, true, "", "", "", false));
    }
    return new ReturningClause(values, columns, new ReturningClause.Reader(workingTable, joined));
  }
}
