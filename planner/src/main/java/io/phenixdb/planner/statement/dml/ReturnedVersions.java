package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.syntax.RowVersions;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * The names {@code old} and {@code new} in a RETURNING clause.
 *
 * @param names those that the clause uses, unless a table or a column of the statement has them
 */
record ReturnedVersions(Set<String> names) {
  /**
   * The versions that some items read.
   *
   * @param taken the names of the statement's other tables
   */
  static ReturnedVersions in(SqlNode items, TargetTable target, Collection<String> taken) {
    Set<String> names = new HashSet<>();
    items.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlIdentifier name) {
            names.add(name.names.getFirst());
            return null;
          }

          @Override
          public @Nullable Void visit(SqlCall call) {
            return call.getKind() == SqlKind.AS ? call.operand(0).accept(this) : super.visit(call);
          }
        });
    names.retainAll(RowVersions.NAMES);
    names.removeIf(
        name -> taken.contains(name) || name.equals(target.alias()) || target.hasColumn(name));
    return new ReturnedVersions(names);
  }

  /**
   * Adds the versions to the columns of a changed row, as {@link RowVersions} expects them.
   *
   * @param first the position of the old row, as {@link ModifyPlan.OfTable#returning} describes it
   */
  ReturningClause addTo(ReturningClause row, TargetTable target, int first) {
    if (names.isEmpty()) {
      return row;
    }
    if (target.isTriggeredView() || target.definition().isForeign()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "RETURNING cannot read OLD or NEW of a foreign table or of a view with INSTEAD OF triggers");
    }
    List<Expression> values = new ArrayList<>(row.expressions());
    List<ResultColumn> columns = new ArrayList<>(row.columns());
    int flag = first + target.columnCount();
    for (int offset : new int[] {first, 0}) {
      Expression present = new Expression.Column(flag++, DataType.BOOLEAN);
      for (Expression value :
          ColumnPositions.moved(row.expressions(), position -> position + offset)) {
        values.add(
            new Expression.Case(
                List.of(present),
                List.of(value),
                new Expression.Constant(null, value.type()),
                value.type()));
      }
      values.add(present);
      row.columns().forEach(column -> columns.add(nullable(columns.size(), column.type())));
      columns.add(nullable(columns.size(), DataType.BOOLEAN));
    }
    return new ReturningClause(values, columns, null);
  }

  private static ResultColumn nullable(int position, DataType type) {
    return new ResultColumn("version$" + position, type, true, "", "", "", false);
  }

  /** An item of FROM over the columns of {@link #addTo}. */
  SqlNode over(SqlNode rows) {
    return names.isEmpty() ? rows : RowVersions.of(rows, names);
  }
}
