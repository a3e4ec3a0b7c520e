package io.phenixdb.planner.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** The select list of a query, as ORDER BY refers to it: by position, alias or expression. */
public record SelectItems(SqlNodeList items) {

  /** What the items of an ORDER BY stand for: positions and aliases are resolved. */
  public SqlNodeList expressions(List<? extends @Nullable SqlNode> nodes, SqlParserPos position) {
    List<SqlNode> out = new ArrayList<>();
    for (SqlNode node : nodes) {
      out.add(expression(java.util.Objects.requireNonNull(node)));
    }
    return new SqlNodeList(out, position);
  }

  /** A position or alias of the select list as the expression that it stands for. */
  private SqlNode expression(SqlNode node) {
    switch (node.getKind()) {
      case DESCENDING, NULLS_FIRST, NULLS_LAST -> {
        SqlCall call = (SqlCall) node;
        return call.getOperator().createCall(call.getParserPosition(), expression(call.operand(0)));
      }
      default -> {}
    }
    if (node instanceof SqlNumericLiteral number && number.isInteger()) {
      int position = number.intValue(true);
      return position >= 1 && position <= items.size()
          ? SqlUtil.stripAs(items.get(position - 1))
          : node;
    }
    if (node instanceof SqlIdentifier name && name.isSimple()) {
      for (SqlNode item : items) {
        if (item instanceof SqlIdentifier column
            && column.names.getLast().equals(name.getSimple())) {
          return item;
        }
        if (item.getKind() == SqlKind.AS
            && ((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple().equals(name.getSimple())) {
          return SqlUtil.stripAs(item);
        }
      }
    }
    return node;
  }

  /** Whether an item has a star that stands for columns. */
  public static boolean isStar(SqlNode item) {
    // COUNT(*) has a star of its own.
    Predicate<SqlCall> entered =
        call -> !call.isA(SqlKind.QUERY) && !(call.getOperator() instanceof SqlFunction);
    return Calls.find(item, SqlIdentifier.class, entered).stream().anyMatch(SqlIdentifier::isStar);
  }
}
