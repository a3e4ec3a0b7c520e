package io.phenixdb.parser.dml;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Selects;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/** {@code (a, b) = (1, 2)} and {@code (a, b) = (SELECT ...)} of SET as an assignment a column. */
public final class RowAssignment {
  private RowAssignment() {}

  /**
   * The assignments.
   *
   * @param values an expression a column, or one query
   * @throws ParseError 42601 when their number is not that of the columns
   */
  public static List<Assignment> of(SqlNodeList columns, SqlNodeList values) {
    if (values.stream().anyMatch(value -> value instanceof SqlIdentifier name && name.isStar())) {
      return of(
          columns, SqlNodeList.of(Selects.of(values.getParserPosition(), values, null, null)));
    }
    boolean query = values.size() == 1 && values.get(0).isA(SqlKind.QUERY);
    if (!query && values.size() != columns.size()) {
      throw ParseError.syntax(
          values.getParserPosition(),
          columns.size() + " columns are set to " + values.size() + " values",
          "write a value for each column");
    }
    List<Assignment> assignments = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      SqlIdentifier column = (SqlIdentifier) columns.get(i);
      SqlNode value = query ? column(values.get(0), i, columns.size()) : values.get(i);
      assignments.add(
          new Assignment(
              column.getParserPosition().plus(value.getParserPosition()), column, value));
    }
    return assignments;
  }

  /**
   * A column of the query that is assigned to several columns.
   *
   * @param source the query, with names for its columns
   * @param index of the column among these
   */
  public record Part(SqlCall source, int index) {
    /** The names of the columns. */
    public List<SqlNode> columns() {
      return source.getOperandList().subList(2, source.operandCount());
    }
  }

  /** The part that one of the values of a SET clause stands for; null if it is assigned alone. */
  public static @Nullable Part partOf(List<SqlNode> values, int position) {
    Part part = partOf(values.get(position));
    return part != null
            && part.index() <= position
            && partOf(values.get(position - part.index())) instanceof Part first
            && first.index() == 0
            && first.source().equalsDeep(part.source(), Litmus.IGNORE)
        ? part
        : null;
  }

  /** The part that a value has the form of, or null. */
  public static @Nullable Part partOf(SqlNode value) {
    if (!(value instanceof SqlSelect select
        && select.getFrom() instanceof SqlCall source
        && source.getKind() == SqlKind.AS
        && source.operandCount() > 3)) {
      return null;
    }
    int width = source.operandCount() - 2;
    return IntStream.range(0, width)
        .filter(i -> column(source.operand(0), i, width).equalsDeep(value, Litmus.IGNORE))
        .mapToObj(i -> new Part(source, i))
        .findFirst()
        .orElse(null);
  }

  /** A query of one column of a query. */
  private static SqlNode column(SqlNode query, int index, int width) {
    SqlParserPos position = query.getParserPosition();
    List<SqlNode> names = new ArrayList<>();
    names.add(query);
    names.add(new SqlIdentifier("source", position));
    for (int i = 0; i < width; i++) {
      names.add(new SqlIdentifier("value" + i, position));
    }
    return Selects.of(
        position,
        SqlNodeList.of(new SqlIdentifier("value" + index, position)),
        SqlStdOperatorTable.AS.createCall(position, names),
        null);
  }
}
