package io.phenixdb.planner.syntax.stored;

import io.phenixdb.parser.PhenixParser;
import java.util.List;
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
    return ReleasedFrames.migrated(sql, PhenixParser.parseExpression(sql));
  }

  /** Expressions separated by commas, such as the keys of an index. */
  public static List<SqlNode> expressions(String sql) {
    return ((SqlCall) expression("ARRAY[" + sql + "]")).getOperandList();
  }

  /** The query of a view. */
  public static SqlNode query(String sql) {
    return ReleasedFrames.migrated(sql, PhenixParser.parseQuery(sql));
  }

  /** A statement in the body of a function. */
  public static SqlNode statement(String sql) {
    return ReleasedFrames.migrated(sql, PhenixParser.parseStatement(sql));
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
