package io.phenixdb.parser.expression;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.JoinConditionType;
import org.apache.calcite.sql.JoinType;
import org.apache.calcite.sql.SqlCollectionTypeNameSpec;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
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
    SqlSelect select =
        new SqlSelect(
            position,
            SqlNodeList.EMPTY,
            items,
            from,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            SqlNodeList.EMPTY);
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
    SqlNode exists = SqlStdOperatorTable.JSON_EXISTS.createCall(position, row, path);
    if (column.kind() == Kind.EXISTS) {
      return cast.createCall(position, exists, column.type());
    }
    SqlTypeNameSpec type = column.type().getTypeNameSpec();
    boolean json = column.kind() == Kind.JSON || type instanceof JsonTypeNameSpec;
    boolean composed = type instanceof SqlCollectionTypeNameSpec || JsonRecords.mayHaveRows(type);
    SqlNode found =
        FunctionOperator.call(
            json || composed ? "json_path_value" : "json_path_scalar",
            position,
            List.of(row, path));
    if (type instanceof SqlCollectionTypeNameSpec && !column.strict()) {
      // The text of an object would pass for that of an array.
      SqlNode noObject =
          SqlLiteral.createCharString("strict $ ? (@.type() != \"object\")", position);
      found = FunctionOperator.call("json_path_value", position, List.of(found, noObject));
    }
    SqlNode typed = cast.createCall(position, found, column.type());
    if (composed) {
      typed = FunctionOperator.call("json_member", position, List.of(typed));
    }
    return column.otherwise() == null
        ? typed
        : new SqlCase(
            position,
            null,
            SqlNodeList.of(exists),
            SqlNodeList.of(typed),
            SqlStdOperatorTable.CAST.createCall(position, column.otherwise(), column.type()));
  }
}
