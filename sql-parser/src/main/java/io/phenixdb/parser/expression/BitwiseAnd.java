package io.phenixdb.parser.expression;

import java.util.function.Supplier;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * The operator {@code &}. In PostgreSQL it binds as {@code |} does. Stored definitions and dumps
 * have it bind more tightly than {@code +}, and omit parentheses accordingly. Stateless.
 */
public final class BitwiseAnd {
  private static final ScopedValue<Boolean> AS_IN_POSTGRES = ScopedValue.newInstance();

  private BitwiseAnd() {}

  /**
   * Parses a text. With PostgreSQL's precedence, the operator becomes a call, whose text has one
   * meaning.
   */
  public static SqlNode parsing(boolean asInPostgres, Supplier<SqlNode> parse) {
    return ScopedValue.where(AS_IN_POSTGRES, asInPostgres).call(parse::get);
  }

  /** Returns the operator for the text that is being parsed. */
  public static SqlBinaryOperator operator() {
    return AS_IN_POSTGRES.orElse(false)
        ? FunctionOperator.BIT_AND
        : SqlStdOperatorTable.BITAND_OPERATOR;
  }
}
