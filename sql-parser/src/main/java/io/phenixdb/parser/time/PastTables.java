package io.phenixdb.parser.time;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tree.OptionEntry;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Puts FOR SYSTEM_TIME to the tables that it is about. */
public final class PastTables {

  private PastTables() {}

  /**
   * Returns a table reference, perhaps with an alias, that reads the past.
   *
   * @param position of the clause
   */
  public static SqlNode of(
      SqlNode reference,
      PastTable.Range range,
      @Nullable SqlNode first,
      @Nullable SqlNode last,
      SqlParserPos position) {
    if (reference instanceof SqlIdentifier table) {
      return new PastTable(position, table, range, first, last);
    }
    if (reference.getKind() == SqlKind.AS) {
      return withFirst(
          (SqlCall) reference, of(((SqlCall) reference).operand(0), range, first, last, position));
    }
    if (reference instanceof GraphTable pattern) {
      if (range != PastTable.Range.AS_OF) {
        throw ParseError.unsupported(
            position,
            "a graph is read as of one moment: its vertices and edges of several do not fit together",
            "write FOR SYSTEM_TIME AS OF moment");
      }
      return new PastGraph(pattern, new PastTable(position, pattern.graph, range, first, null));
    }
    throw ParseError.unsupported(
        position,
        "FOR SYSTEM_TIME must follow a table",
        "write it after each table inside, as in table FOR SYSTEM_TIME AS OF moment");
  }

  /** Returns a FROM clause of which every table is read as of a moment. */
  public static SqlNode everywhere(SqlNode from, SqlNode moment, SqlParserPos position) {
    if (from instanceof SqlJoin join) {
      return new SqlJoin(
          join.getParserPosition(),
          everywhere(join.getLeft(), moment, position),
          join.isNaturalNode(),
          join.getJoinTypeNode(),
          everywhere(join.getRight(), moment, position),
          join.getConditionTypeNode(),
          join.getCondition());
    }
    return of(from, PastTable.Range.AS_OF, moment, null, position);
  }

  /** The two sides of {@code a AND b}, which stands behind BETWEEN. */
  public static List<SqlNode> bounds(SqlNode both) {
    if (both.getKind() != SqlKind.AND || ((SqlCall) both).operandCount() != 2) {
      throw ParseError.syntax(
          both.getParserPosition(),
          "FOR SYSTEM_TIME BETWEEN needs two moments",
          "write FOR SYSTEM_TIME BETWEEN first AND last");
    }
    return ((SqlCall) both).getOperandList();
  }

  /** Refuses SQL Server's option for what has a clause here. */
  public static void refuseOption(SqlNodeList options) {
    for (SqlNode option : options) {
      if (option instanceof OptionEntry entry
          && entry.name().equalsIgnoreCase("SYSTEM_VERSIONING")) {
        throw ParseError.unsupported(
            option.getParserPosition(),
            "SYSTEM_VERSIONING is no option",
            "write WITH SYSTEM VERSIONING without parentheses");
      }
    }
  }

  private static SqlNode withFirst(SqlCall alias, SqlNode first) {
    List<SqlNode> operands = new ArrayList<>(alias.getOperandList());
    operands.set(0, first);
    return SqlStdOperatorTable.AS.createCall(alias.getParserPosition(), operands);
  }
}
