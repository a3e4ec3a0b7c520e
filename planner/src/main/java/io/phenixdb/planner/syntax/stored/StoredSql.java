package io.phenixdb.planner.syntax.stored;

import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.expression.JsonPrecedence;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Parses the text of a stored definition. Each call returns a new tree, which the caller may
 * change. Text that the planner composes is not stored SQL: it builds trees with {@code
 * syntax.Trees}.
 */
public final class StoredSql {

  private StoredSql() {}

  /** A default, check, generated column, index key, partition bound or policy condition. */
  public static SqlNode expression(String sql) {
    return parse(sql, PhenixParser::parseExpression);
  }

  /** Expressions separated by commas, such as the keys of an index. */
  public static List<SqlNode> expressions(String sql) {
    return ((SqlCall) expression("ARRAY[" + sql + "]")).getOperandList();
  }

  /** The query of a view. */
  public static SqlNode query(String sql) {
    return parse(sql, PhenixParser::parseQuery);
  }

  /** A statement in the body of a function. */
  public static SqlNode statement(String sql) {
    return parse(sql, PhenixParser::parseStatement);
  }

  /** The only statement in the body of a function, which is stored as it was written. */
  public static SqlNode body(FunctionDefinition function) {
    return ReleasedFrames.migrated(
        function.body(),
        JsonPrecedence.parsing(
            function.bindsJsonTightly(), () -> PhenixParser.parseStatement(function.body())));
  }

  private static SqlNode parse(String sql, Function<String, SqlNode> parser) {
    return ReleasedFrames.migrated(sql, JsonPrecedence.parsing(true, () -> parser.apply(sql)));
  }

  /** The text under which to store an expression that is kept as a statement has written it. */
  public static @Nullable String ofWrittenExpression(@Nullable String sql) {
    return sql == null ? null : JsonPrecedence.neutral(sql, false, PhenixParser::parseExpression);
  }

  /** The text under which to store a query that is kept as a statement has written it. */
  public static String ofWrittenQuery(String sql) {
    return JsonPrecedence.neutral(sql, false, PhenixParser::parseStatement);
  }

  /** A stored expression as the statements of a dump must write it. */
  public static String toWrittenExpression(String sql) {
    return JsonPrecedence.neutral(sql, true, PhenixParser::parseExpression);
  }

  /**
   * A statement that PREPARE has named.
   *
   * @param leaves gives the node that stands for a parameter or a name
   */
  public static SqlNode prepared(String sql, UnaryOperator<SqlNode> leaves) {
    return PhenixParser.parseReplacing(sql, leaves);
  }

  /** The type of a function's parameter, result or variable. */
  public static SqlDataTypeSpec type(String sql) {
    return PhenixParser.parseType(sql);
  }
}
