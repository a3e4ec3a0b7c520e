package io.phenixdb.planner.statement.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.dml.RowAssignment;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.syntax.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Runs the query of {@code SET (a, b) = (SELECT ...)} once for all of its columns, so that they
 * come from the same row. An inner query computes that row as a value, and an outer one reads its
 * fields.
 */
final class AssignedRows {
  private final TargetTable target;

  /**
   * By the ordinal of an assigned column: that of the column in whose place its row is computed.
   */
  private final Map<Integer, Integer> holders = new HashMap<>();

  private final Map<Integer, RowAssignment.Part> parts = new HashMap<>();

  /** The assignments of a statement. */
  AssignedRows(UpdateStatement statement, TargetTable target) {
    this.target = target;
    List<Integer> ordinals =
        statement.getTargetColumnList().stream()
            .map(name -> target.ordinal((SqlIdentifier) name))
            .toList();
    for (int i = 0; i < ordinals.size(); i++) {
      if (RowAssignment.partOf(statement.getSourceExpressionList(), i)
          instanceof RowAssignment.Part part) {
        parts.put(ordinals.get(i), part);
        holders.put(ordinals.get(i), ordinals.get(i - part.index()));
      }
    }
  }

  /**
   * The query of the new rows.
   *
   * @param items the row id, a value for each column, and any others
   */
  SqlSelect select(
      List<SqlNode> items, SqlNode from, @Nullable SqlNode condition, StatementScope scope) {
    if (parts.isEmpty()) {
      return Selects.of(items, from, condition);
    }
    List<SqlNode> computed = new ArrayList<>(items);
    parts.forEach((ordinal, part) ->
        computed.set(
            1 + ordinal,
            ChangePlanner.named(
                part.index() == 0 ? rowOf(part) : Trees.truth(true), "c" + ordinal)));
    SqlSelect inner = Selects.of(computed, from, condition);
    List<ResultColumn> columns = scope.columns(inner);
    List<String> names = Trees.numbered("v", columns.size());
    List<SqlNode> outer =
        IntStream.range(0, names.size())
            .mapToObj(i ->
                parts.get(i - 1) instanceof RowAssignment.Part part
                    ? ChangePlanner.assigned(
                        target,
                        i - 1,
                        field(Trees.name(names.get(1 + requireNonNull(holders.get(i - 1)))), part))
                    : ChangePlanner.named(Trees.name(names.get(i)), columns.get(i).label()))
            .toList();
    return Selects.of(outer, Trees.as(inner, "$set", names), null);
  }

  /** The query of a part with its columns as one row. */
  static SqlNode rowOf(RowAssignment.Part part) {
    return Selects.of(List.of(Trees.row(part.columns())), part.source(), null);
  }

  /** The value of a part in that row. */
  static SqlNode field(SqlNode row, RowAssignment.Part part) {
    return SqlStdOperatorTable.DOT.createCall(
        SqlParserPos.ZERO, row, Trees.name("f" + (part.index() + 1)));
  }
}
