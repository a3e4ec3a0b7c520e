package io.phenixdb.parser.expression;

import java.util.Objects;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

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

  /** Returns whether the text that is being parsed has PostgreSQL's precedence. */
  public static boolean isAsInPostgres() {
    return AS_IN_POSTGRES.orElse(false);
  }

  /** Returns the operator for the text that is being parsed. */
  public static SqlBinaryOperator operator() {
    return isAsInPostgres() ? FunctionOperator.BIT_AND : SqlStdOperatorTable.BITAND_OPERATOR;
  }

  /** Returns a tree whose text has the same meaning with either precedence. */
  public static SqlNode asCalls(SqlNode tree) {
    return Objects.requireNonNull(
        tree.accept(
            new SqlShuttle() {
              @Override
              public @Nullable SqlNode visit(SqlCall call) {
                SqlNode visited = super.visit(call);
                return visited instanceof SqlCall and
                        && and.getOperator().equals(SqlStdOperatorTable.BITAND_OPERATOR)
                    ? FunctionOperator.BIT_AND.createCall(
                        and.getParserPosition(), and.getOperandList())
                    : visited;
              }
            }));
  }
}
