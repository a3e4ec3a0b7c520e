package io.phenixdb.planner.statement.dml;

import io.phenixdb.planner.binder.macro.ItemNames;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Expresses {@code xmax} in the RETURNING of an INSERT by whether there is an old row. Applications
 * compare it with 0 to tell the rows that were inserted from those that ON CONFLICT has updated.
 */
final class UpsertMarks extends SqlShuttle {
  private static final String NAME = "xmax";

  private final String table;

  private UpsertMarks(String table) {
    this.table = table;
  }

  /** The items without the name, unless it is that of a column. */
  static @Nullable SqlNodeList resolved(@Nullable SqlNodeList items, TargetTable target) {
    UpsertMarks marks = new UpsertMarks(target.alias());
    if (items == null
        || target.hasColumn(NAME)
        || Calls.names(items).stream().noneMatch(marks::isMark)) {
      return items;
    }
    return Trees.list(items.stream().map(marks::item).toList());
  }

  private SqlNode item(SqlNode item) {
    SqlNode value = SqlUtil.stripAs(item);
    SqlNode resolved = Objects.requireNonNull(value.accept(this));
    return Calls.names(value).stream().anyMatch(this::isMark)
            && ItemNames.of(item) instanceof String label
        ? Trees.as(resolved, label)
        : value.equals(resolved) ? item : resolved;
  }

  private boolean isMark(SqlIdentifier name) {
    return name.names.equals(List.of(NAME)) || name.names.equals(List.of(table, NAME));
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    return call.isA(SqlKind.QUERY) ? call : super.visit(call);
  }

  @Override
  public SqlNode visit(SqlIdentifier name) {
    return isMark(name)
        ? Trees.when(MergeActionCalls.exists("old"), number("1"), number("0"))
        : name;
  }

  private static SqlNode number(String digits) {
    return SqlLiteral.createExactNumeric(digits, SqlParserPos.ZERO);
  }
}
