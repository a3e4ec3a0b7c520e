package io.phenixdb.planner.rewrite;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.syntax.ColumnNames;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's functions that return rows, in FROM and in select lists, as UNNEST of the array that
 * a function of ours makes. Stateless.
 */
final class RowSources {
  private static final String UNNEST = "unnest";

  /** Functions that give one value: in FROM they are a table of one row. */
  private static final Set<String> SCALARS =
      ScalarFunction.all().stream()
          .flatMap(function -> function.declaration().written().stream())
          .map(name -> name.toLowerCase(Locale.ROOT))
          .collect(Collectors.toUnmodifiableSet());

  private RowSources() {}

  /** The array behind a function, and the name of the column that its rows have. */
  private record Source(String array, String column) {}

  private static @Nullable Source source(String function) {
    return switch (function.toLowerCase(Locale.ROOT)) {
      case "json_array_elements" -> new Source("json_elements", "value");
      case "jsonb_array_elements" -> new Source("jsonb_elements", "value");
      case "json_array_elements_text", "jsonb_array_elements_text" ->
          new Source("json_elements_text", "value");
      case "json_object_keys" -> new Source("json_keys", "json_object_keys");
      case "jsonb_object_keys" -> new Source("json_sorted_keys", "jsonb_object_keys");
      case "jsonb_path_query" -> new Source("jsonb_path_elements", "jsonb_path_query");
      case "jsonb_path_query_tz" -> new Source("jsonb_path_elements_tz", "jsonb_path_query_tz");
      case "regexp_matches" -> new Source("regexp_match_rows", "regexp_matches");
      case "regexp_split_to_table" -> new Source("regexp_split_to_array", "regexp_split_to_table");
      case "generate_subscripts" -> new Source("array_subscripts", "generate_subscripts");
      case "_pg_expandarray" -> new Source("array_pairs", "_pg_expandarray");
      case "pg_partition_ancestors" -> new Source("partition_ancestors", "relid");
      case "pg_get_keywords" -> new Source("keywords", "word");
      case "pg_listening_channels" -> new Source("listening_channels", "pg_listening_channels");
      case "string_to_table" -> new Source("string_to_array", "string_to_table");
      default -> null;
    };
  }

  /** {@code TABLE(f(x))} as {@code UNNEST(g(x)) AS f (column)}; the call itself when it is none. */
  static SqlNode inFrom(SqlCall table) {
    if (!(table.operand(0) instanceof SqlCall call)) {
      return table;
    }
    String name = call.getOperator().getName();
    SqlParserPos position = call.getParserPosition();
    Source source = source(name);
    if (source != null) {
      // A column that has the function's name takes an alias, in both spellings of the function.
      boolean keys = source.array().endsWith("_keys");
      return aliased(array(source, call), name, keys ? name : source.column(), position);
    }
    if (name.equalsIgnoreCase("generate_series") && readsColumns(call)) {
      return aliased(array(new Source("series", name), call), name, name, position);
    }
    String members = name.toLowerCase(Locale.ROOT);
    if (members.matches("jsonb?_to_record(set)?")) {
      throw StatementErrors.at(
          call,
          SqlState.SYNTAX_ERROR,
          name + " needs the columns of its rows: write " + members + "(...) AS t (a INT, b TEXT)");
    }
    if (SCALARS.contains(members)) {
      SqlNode row = Selects.of(position, SqlNodeList.of(call), null, null);
      return aliased(row, name, members, position);
    }
    if (members.equals("take_notifications")) {
      return TakenApart.notifications(call, position);
    }
    if (members.equals("pg_options_to_table")) {
      return TakenApart.options(call.operand(0), position);
    }
    boolean text = members.equals("json_each_text") || members.equals("jsonb_each_text");
    return text || members.equals("json_each") || members.equals("jsonb_each")
        ? members(call.operand(0), name, text, position)
        : table;
  }

  /**
   * {@code f(x) WITH ORDINALITY} as {@code UNNEST(g(x)) WITH ORDINALITY AS f (column, ordinality)}:
   * the call itself when it numbers an array already.
   */
  static SqlCall numbered(SqlCall unnest) {
    SqlNode rows = unnest.operand(0);
    SqlNode table = rows.getKind() == SqlKind.LATERAL ? ((SqlCall) rows).operand(0) : rows;
    if (table.getKind() != SqlKind.COLLECTION_TABLE
        || !(((SqlCall) table).operand(0) instanceof SqlCall call)) {
      return unnest;
    }
    if (!returnsRows(call)) {
      throw StatementErrors.unsupported(
          unnest,
          "WITH ORDINALITY behind " + call.getOperator().getName() + " is not supported",
          "number the rows with ROW_NUMBER() OVER ()");
    }
    SqlParserPos position = unnest.getParserPosition();
    Source source = source(call.getOperator().getName());
    String name = call.getOperator().getName().toLowerCase(Locale.ROOT);
    String column = source == null ? name : source.column();
    return (SqlCall)
        SqlStdOperatorTable.AS.createCall(
            position,
            unnest.getOperator().createCall(position, array(call)),
            new SqlIdentifier(name, position),
            new SqlIdentifier(column, position),
            new SqlIdentifier("ordinality", position));
  }

  /** Whether an argument refers to a row beside the function: Calcite sees only constants there. */
  private static boolean readsColumns(SqlCall call) {
    boolean[] found = {false};
    call.accept(
        new SqlBasicVisitor<Void>() {
          @Override
          public @Nullable Void visit(SqlIdentifier name) {
            found[0] = true;
            return null;
          }

          @Override
          public @Nullable Void visit(SqlCall inner) {
            return inner.isA(SqlKind.QUERY) ? null : super.visit(inner);
          }
        });
    return found[0];
  }

  /** The names and values of an object's members. */
  private static SqlNode members(SqlNode object, String name, boolean text, SqlParserPos position) {
    SqlNode key = new SqlIdentifier("key", position);
    SqlNode value =
        FunctionOperator.call(
            text ? "json_field_text" : "json_field", position, List.of(object, key));
    SqlNode keys =
        aliased(
            unnest(
                FunctionOperator.call(
                    name.toLowerCase(Locale.ROOT).startsWith("jsonb")
                        ? "json_sorted_keys"
                        : "json_keys",
                    position,
                    List.of(object)),
                position),
            "members",
            "key",
            position);
    SqlNodeList columns =
        SqlNodeList.of(
            key,
            SqlStdOperatorTable.AS.createCall(
                position, value, new SqlIdentifier("value", position)));
    SqlSelect select = Selects.of(position, columns, keys, null);
    return SqlStdOperatorTable.AS.createCall(
        position,
        SqlStdOperatorTable.LATERAL.createCall(position, select),
        new SqlIdentifier(name, position));
  }

  /**
   * UNNEST with names for its columns. Several arrays run side by side, and NULL takes the place of
   * what the shorter ones lack.
   */
  static SqlNode named(SqlCall unnest) {
    SqlParserPos position = unnest.getParserPosition();
    List<SqlNode> arrays = unnest.getOperandList();
    if (arrays.size() > 1) {
      arrays =
          arrays.stream()
              .<SqlNode>map(
                  array -> FunctionOperator.call("array_padded", position, List.of(array)))
              .toList();
    }
    SqlNode rows = unnest.getOperator().createCall(position, arrays);
    List<String> columns = new ArrayList<>(Collections.nCopies(arrays.size(), UNNEST));
    if (unnest.getOperator() == SqlStdOperatorTable.UNNEST_WITH_ORDINALITY) {
      // Calcite cannot rename the columns of UNNEST WITH ORDINALITY itself: a query around it can.
      rows = SqlStdOperatorTable.LATERAL.createCall(position, Selects.all(rows));
      columns.add("ordinality");
    }
    List<SqlNode> operands = new ArrayList<>(List.of(rows, new SqlIdentifier(UNNEST, position)));
    for (String column : ColumnNames.distinct(columns)) {
      operands.add(new SqlIdentifier(column, position));
    }
    return SqlStdOperatorTable.AS.createCall(position, operands);
  }

  /**
   * {@code (UNNEST(x) AS f (column)) AS e} as {@code UNNEST(x) AS e (column)}; names that are not
   * given stay as they are.
   */
  static SqlCall renamed(SqlCall alias) {
    if (alias.operandCount() < 2
        || !(alias.operand(0) instanceof SqlCall inner)
        || inner.getKind() != SqlKind.AS) {
      return alias;
    }
    List<SqlNode> operands = new ArrayList<>(alias.getOperandList());
    operands.set(0, inner.operand(0));
    if (operands.size() == 2 && inner.operandCount() >= 3) {
      // A column that has the function's name takes the alias, as in PostgreSQL.
      String column = ((SqlIdentifier) inner.operand(2)).getSimple();
      boolean same = column.equals(((SqlIdentifier) inner.operand(1)).getSimple());
      operands.add(same ? operands.get(1) : inner.operand(2));
    }
    for (int i = operands.size(); i < inner.operandCount(); i++) {
      operands.add(inner.operand(i));
    }
    return (SqlCall) alias.getOperator().createCall(alias.getParserPosition(), operands);
  }

  /** {@code (pair).x} and {@code (pair).n} of what _pg_expandarray gives; others as they are. */
  static SqlCall field(SqlCall dot) {
    String field = ((SqlIdentifier) dot.operand(1)).getSimple();
    int position = field.equals("x") ? 1 : field.equals("n") ? 2 : 0;
    SqlParserPos place = dot.getParserPosition();
    return position == 0
        ? dot
        : (SqlCall)
            SqlStdOperatorTable.ITEM.createCall(
                place,
                dot.operand(0),
                SqlLiteral.createExactNumeric(Integer.toString(position), place));
  }

  /** Whether a call in a select list gives a row for each of its values. */
  static boolean returnsRows(SqlCall call) {
    String name = call.getOperator().getName();
    return name.equalsIgnoreCase("generate_series")
        || (name.equalsIgnoreCase(UNNEST) && call.operandCount() == 1)
        || source(name) != null;
  }

  /** The values of a function that returns rows, as an item of FROM. */
  static SqlNode rows(SqlCall function) {
    SqlParserPos position = function.getParserPosition();
    return function.getOperator().getName().equalsIgnoreCase("generate_series")
        ? SqlStdOperatorTable.COLLECTION_TABLE.createCall(position, function)
        : unnest(array(function), position);
  }

  /** The values of a function that returns rows, as an array. */
  static SqlNode array(SqlCall function) {
    String name = function.getOperator().getName();
    if (name.equalsIgnoreCase(UNNEST)) {
      return function.operand(0);
    }
    Source source = source(name);
    return FunctionOperator.call(
        source == null ? "series" : source.array(),
        function.getParserPosition(),
        function.getOperandList());
  }

  private static SqlNode array(Source source, SqlCall call) {
    SqlParserPos position = call.getParserPosition();
    return unnest(FunctionOperator.call(source.array(), position, call.getOperandList()), position);
  }

  static SqlNode unnest(SqlNode array, SqlParserPos position) {
    return SqlStdOperatorTable.UNNEST.createCall(position, array);
  }

  static SqlNode aliased(SqlNode rows, String alias, String column, SqlParserPos position) {
    return SqlStdOperatorTable.AS.createCall(
        position,
        rows,
        new SqlIdentifier(alias.toLowerCase(Locale.ROOT), position),
        new SqlIdentifier(column, position));
  }
}
