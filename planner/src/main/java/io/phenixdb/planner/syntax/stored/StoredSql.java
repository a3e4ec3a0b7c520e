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

  /** An expression exactly as it is written, with the given precedence of the JSON operators. */
  static SqlNode expression(String sql, boolean tightJson) {
    return JsonPrecedence.parsing(tightJson, () -> PhenixParser.parseExpression(sql));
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

  /** A statement exactly as it is written, with the given precedence of the JSON operators. */
  static SqlNode statement(String sql, boolean tightJson) {
    return JsonPrecedence.parsing(tightJson, () -> PhenixParser.parseStatement(sql));
  }

  /** The only statement in the body of a function, which is stored as it was written. */
  public static SqlNode body(FunctionDefinition function) {
    return statement(function.body(), function.bindsJsonTightly());
  }

  private static SqlNode parse(String sql, Function<String, SqlNode> parser) {
    return JsonPrecedence.parsing(true, () -> parser.apply(sql));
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
