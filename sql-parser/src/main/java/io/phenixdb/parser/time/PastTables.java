package io.phenixdb.parser.time;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.tree.OptionEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

  /** The argument by which a graph algorithm reads the past. */
  public static final String AS_OF = "AS_OF";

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
    SqlCall algorithm = algorithm(reference);
    if (reference instanceof GraphTable || algorithm != null) {
      if (range != PastTable.Range.AS_OF) {
        throw ParseError.unsupported(
            position,
            "a graph is read as of one moment: its vertices and edges of several do not fit together",
            "write FOR SYSTEM_TIME AS OF moment");
      }
      return reference instanceof GraphTable pattern
          ? new PastGraph(pattern, new PastTable(position, pattern.graph, range, first, null))
          : withFirst((SqlCall) reference, asOf(requireNonNull(algorithm), requireNonNull(first)));
    }
    throw ParseError.unsupported(
        position,
        "FOR SYSTEM_TIME must follow a table",
        "write it after each table inside, as in table FOR SYSTEM_TIME AS OF moment");
  }

  /** The call in a table function that has the argument GRAPH, or null. */
  private static @Nullable SqlCall algorithm(SqlNode reference) {
    return reference.getKind() == SqlKind.COLLECTION_TABLE
            && ((SqlCall) reference).operand(0) instanceof SqlCall call
            && call.getOperandList().stream()
                .anyMatch(argument ->
                    argument.getKind() == SqlKind.ARGUMENT_ASSIGNMENT
                        && ((SqlCall) argument).operand(1).toString().equalsIgnoreCase("GRAPH"))
        ? call
        : null;
  }

  private static SqlNode asOf(SqlCall algorithm, SqlNode moment) {
    SqlParserPos position = moment.getParserPosition();
    List<SqlNode> arguments = new ArrayList<>(algorithm.getOperandList());
    arguments.add(
        SqlStdOperatorTable.ARGUMENT_ASSIGNMENT.createCall(
            position, moment, new SqlIdentifier(AS_OF.toLowerCase(Locale.ROOT), position)));
    return algorithm.getOperator().createCall(algorithm.getParserPosition(), arguments);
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

  private static SqlNode withFirst(SqlCall call, SqlNode first) {
    List<SqlNode> operands = new ArrayList<>(call.getOperandList());
    operands.set(0, first);
    return call.getOperator().createCall(call.getParserPosition(), operands);
  }
}
