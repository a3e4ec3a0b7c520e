package io.phenixdb.parser.tree;

import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * The name in a call that means a built-in function, even if a user has created one of that name.
 * It is printed without a schema.
 */
public final class BuiltInName extends SqlIdentifier {

  /** Creates a name that stood behind {@code pg_catalog}, or that an operator or clause implies. */
  public BuiltInName(String name, SqlParserPos position) {
    super(name, position);
  }

  /** Returns whether an operator is a function with such a name. */
  public static boolean isOf(SqlOperator operator) {
    return operator instanceof SqlFunction function
        && function.getSqlIdentifier() instanceof BuiltInName;
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    return new BuiltInName(getSimple(), position);
  }
}
