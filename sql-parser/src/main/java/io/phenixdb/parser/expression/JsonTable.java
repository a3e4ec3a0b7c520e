package io.phenixdb.parser.expression;

import static org.apache.calcite.sql.SqlJsonQueryEmptyOrErrorBehavior.EMPTY_ARRAY;
import static org.apache.calcite.sql.SqlJsonQueryEmptyOrErrorBehavior.ERROR;
import static org.apache.calcite.sql.SqlJsonQueryEmptyOrErrorBehavior.NULL;
import static org.apache.calcite.sql.SqlJsonQueryWrapperBehavior.WITHOUT_ARRAY;
import static org.apache.calcite.sql.SqlJsonQueryWrapperBehavior.WITH_UNCONDITIONAL_ARRAY;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.JSON_EXISTS;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.JSON_QUERY;
import static org.apache.calcite.sql.fun.SqlStdOperatorTable.JSON_VALUE;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlJsonEmptyOrError;
import org.apache.calcite.sql.SqlJsonExistsErrorBehavior;
import org.apache.calcite.sql.SqlJsonValueEmptyOrErrorBehavior;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlTypeNameSpec;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.fun.SqlLibraryOperators;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code JSON_TABLE(document, path COLUMNS (...))} (ISO/IEC 9075-2, 7.11) as a lateral query over
 * the values that the path leads to: each column is a JSON_VALUE, JSON_QUERY or JSON_EXISTS of its
 * row, NESTED columns are joined to it.
 *
 * @param path where the rows are
 */
public record JsonTable(SqlNode document, SqlNode path, List<Column> columns) {

  /** What a column holds. */
  public enum Kind {
    SCALAR,
    JSON,
    EXISTS
  }

  /** An entry of COLUMNS. */
  public sealed interface Column {}

  /** {@code name FOR ORDINALITY}. */
  public record Ordinal(SqlIdentifier name) implements Column {}

  /**
   * {@code name type [EXISTS] [FORMAT JSON] [PATH path] ...}.
   *
   * @param path null for the member of the column's name
   * @param otherwise what DEFAULT gives where the path leads nowhere
   * @param strict whether a value that does not fit the type is an error, not NULL
   */
  public record Value(
      SqlIdentifier name,
      SqlDataTypeSpec type,
      @Nullable SqlNode path,
      @Nullable SqlNode otherwise,
      Kind kind,
      boolean strict)
      implements Column {}

  /** {@code NESTED PATH path COLUMNS (...)}. */
  public record Nested(SqlNode path, List<Column> columns) implements Column {}

  /** Returns the rows as a table reference. */
  public SqlNode rows(SqlParserPos position) {
    List<SqlNode> items = new ArrayList<>();
    SqlNode from = joined(unnest(document, path, "r0", position), columns, 0, items, position);
    return lateral(new SqlNodeList(items, position), from, position);
  }

  /** {@code LATERAL (SELECT items FROM from)}. */
  static SqlNode lateral(SqlNodeList items, SqlNode from, SqlParserPos position) {
    SqlSelect select = Selects.of(position, items, from, null);
    return SqlStdOperatorTable.LATERAL.createCall(position, select);
  }

  /** {@code UNNEST(json_path_rows(document, path)) WITH ORDINALITY AS r (value, position)}. */
  private static SqlNode unnest(
      SqlNode document, SqlNode path, String alias, SqlParserPos position) {
    SqlNode rows = FunctionOperator.call("json_path_rows", position, List.of(document, path));
    return SqlStdOperatorTable.AS.createCall(
        position,
        SqlStdOperatorTable.UNNEST_WITH_ORDINALITY.createCall(position, rows),
        new SqlIdentifier(alias, position),
        new SqlIdentifier("value", position),
        new SqlIdentifier("position", position));
  }

  private static SqlNode joined(
      SqlNode rows, List<Column> columns, int level, List<SqlNode> items, SqlParserPos position) {
    SqlNode from = rows;
    boolean nested = false;
    SqlNode row = new SqlIdentifier(List.of("r" + level, "value"), position);
    for (Column column : columns) {
      switch (column) {
        case Ordinal ordinal ->
            items.add(
                named(
                    XmlSyntax.integer(
                        new SqlIdentifier(List.of("r" + level, "position"), position)),
                    ordinal.name()));
        case Value value -> items.add(named(expression(value, row, position), value.name()));
        case Nested inner -> {
          if (nested) {
            throw ParseError.unsupported(
                inner.path().getParserPosition(),
                "several NESTED PATHs side by side are not supported",
                "write a JSON_TABLE for each and UNION them");
          }
          nested = true;
          SqlNode join =
              new SqlJoin(
                  position,
                  from,
                  SqlLiteral.createBoolean(false, position),
                  JoinType.LEFT.symbol(position),
                  unnest(row, inner.path(), "r" + (level + 1), position),
                  JoinConditionType.ON.symbol(position),
                  SqlLiteral.createBoolean(true, position));
          from = joined(join, inner.columns(), level + 1, items, position);
        }
      }
    }
    return from;
  }

  private static SqlNode named(SqlNode expression, SqlIdentifier name) {
    return SqlStdOperatorTable.AS.createCall(name.getParserPosition(), expression, name);
  }

  private static SqlNode expression(Value column, SqlNode row, SqlParserPos position) {
    SqlNode path =
        column.path() != null
            ? column.path()
            : SqlLiteral.createCharString("$." + column.name().getSimple(), position);
    SqlOperator cast = column.strict() ? SqlStdOperatorTable.CAST : SqlLibraryOperators.SAFE_CAST;
    if (column.kind() == Kind.EXISTS) {
      Enum<?> onError =
          column.strict() ? SqlJsonExistsErrorBehavior.ERROR : SqlJsonExistsErrorBehavior.FALSE;
      return cast.createCall(position, call(JSON_EXISTS, row, path, onError), column.type());
    }
    SqlTypeNameSpec type = column.type().getTypeNameSpec();
    boolean array = type instanceof SqlCollectionTypeNameSpec;
    boolean composed = array || JsonRecords.mayHaveRows(type);
    boolean json = composed || column.kind() == Kind.JSON || type instanceof JsonTypeNameSpec;
    SqlNode found =
        json
            ? asJson(
                call(JSON_QUERY, row, path, WITHOUT_ARRAY, NULL, column.strict() ? ERROR : NULL))
            : column.strict()
                ? call(
                    JSON_VALUE,
                    row,
                    path,
                    SqlJsonValueEmptyOrErrorBehavior.ERROR,
                    SqlJsonEmptyOrError.ERROR)
                : call(JSON_VALUE, row, path);
    if (array) {
      // The text of an object or a string would pass for that of an array.
      SqlNode elements = SqlLiteral.createCharString("strict $[*]", position);
      found =
          asJson(
              call(
                  JSON_QUERY,
                  found,
                  elements,
                  WITH_UNCONDITIONAL_ARRAY,
                  EMPTY_ARRAY,
                  column.strict() ? ERROR : NULL));
    }
    SqlNode typed = cast.createCall(position, found, column.type());
    if (composed) {
      typed = FunctionOperator.call("json_member", position, List.of(typed));
    }
    SqlNode exists = call(JSON_EXISTS, row, path, SqlJsonExistsErrorBehavior.UNKNOWN);
    return column.otherwise() == null
        ? typed
        : new SqlCase(
            position,
            null,
            SqlNodeList.of(SqlStdOperatorTable.NOT.createCall(position, exists)),
            SqlNodeList.of(
                SqlStdOperatorTable.CAST.createCall(position, column.otherwise(), column.type())),
            typed);
  }

  /** An SQL/JSON function with the words of its clauses. */
  private static SqlNode call(SqlOperator function, SqlNode json, SqlNode path, Enum<?>... words) {
    List<SqlNode> operands = new ArrayList<>(List.of(json, path));
    Stream.of(words)
        .forEach(word -> operands.add(SqlLiteral.createSymbol(word, SqlParserPos.ZERO)));
    return function.createCall(path.getParserPosition(), operands);
  }

  private static SqlNode asJson(SqlNode text) {
    SqlParserPos at = text.getParserPosition();
    return SqlStdOperatorTable.CAST.createCall(
        at, text, new SqlDataTypeSpec(new JsonTypeNameSpec(at), at));
  }
}
