package io.phenixdb.parser.dml;

import io.phenixdb.parser.ParseError;
import io.phenixdb.parser.expression.FunctionOperator;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code column[position] = value} of SET as an assignment of the whole array. */
public final class ElementAssignment {
  private ElementAssignment() {}

  /**
   * The assignment of a column, or of one element of it.
   *
   * @param before the assignments before it; one of the same array becomes a part of this one
   * @param subscripts the way to the element in an array or a JSON value; empty for the column
   */
  public static Assignment of(
      List<SqlNode> before,
      SqlParserPos position,
      SqlIdentifier column,
      List<SqlNode> subscripts,
      SqlNode value) {
    if (subscripts.isEmpty()) {
      return new Assignment(position, column, value);
    }
    if (subscripts.stream().anyMatch(SqlNodeList.class::isInstance)
        || value.getKind() == SqlKind.DEFAULT) {
      throw ParseError.unsupported(
          subscripts.getFirst().getParserPosition(),
          "only single elements of an array can be set",
          "set the whole array, for example to a[1:2] || ARRAY[x]");
    }
    SqlNode array = column;
    for (SqlNode earlier : List.copyOf(before)) {
      if (earlier instanceof Assignment other && other.column().names.equals(column.names)) {
        array = other.value();
        before.remove(earlier);
      }
    }
    return new Assignment(position, column, replaced(array, subscripts, value, position));
  }

  /** {@code c[a][b] = v} sets {@code c[a]} to itself with {@code [b]} set to {@code v}. */
  private static SqlNode replaced(
      SqlNode container, List<SqlNode> subscripts, SqlNode value, SqlParserPos position) {
    if (subscripts.isEmpty()) {
      return value;
    }
    SqlNode subscript = subscripts.getFirst();
    SqlNode element = SqlStdOperatorTable.ITEM.createCall(position, container, subscript);
    SqlNode changed = replaced(element, subscripts.subList(1, subscripts.size()), value, position);
    return FunctionOperator.call("array_set", position, List.of(container, subscript, changed));
  }
}
