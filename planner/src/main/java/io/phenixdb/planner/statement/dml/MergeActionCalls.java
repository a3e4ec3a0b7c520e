package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/** Expresses {@code merge_action()} in RETURNING by whether there is an old and a new row. */
final class MergeActionCalls extends SqlShuttle {
  private static final String NAME = "merge_action";

  /** The items without calls of the function. */
  static @Nullable SqlNodeList resolved(@Nullable SqlNodeList items) {
    if (items == null || !Calls.anyIn(items, MergeActionCalls::isCall)) {
      return items;
    }
    return Trees.list(
        items.stream()
            .map(item -> isCall(item) ? Trees.as(item, NAME) : item)
            .map(item -> Objects.requireNonNull(item.accept(new MergeActionCalls())))
            .toList());
  }

  private static boolean isCall(SqlNode node) {
    return node instanceof SqlCall call
        && call.getOperator().getName().equals(NAME)
        && call.operandCount() == 0;
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    return isCall(call)
        ? Trees.when(
            exists("old"),
            Trees.when(exists("new"), text("UPDATE"), text("DELETE")),
            text("INSERT"))
        : super.visit(call);
  }

  /** Whether the row has a version, {@code old} or {@code new}. */
  static SqlNode exists(String version) {
    return Trees.isNotNull(Trees.name(version, HiddenColumns.PRESENT));
  }

  private static SqlNode text(String action) {
    return SqlLiteral.createCharString(action, SqlParserPos.ZERO);
  }
}
