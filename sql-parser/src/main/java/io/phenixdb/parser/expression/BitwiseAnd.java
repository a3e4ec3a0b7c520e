package io.phenixdb.parser.expression;

import java.util.function.Supplier;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlNode;

/**
 * The precedence of {@code &}, which binds as {@code |} does. The migration of stored texts reads
 * them with the precedence that they were written for, tighter than {@code +}. Stateless.
 */
public final class BitwiseAnd {
  private static final ScopedValue<Boolean> TIGHT = ScopedValue.newInstance();

  private BitwiseAnd() {}

  /** Parses a text. The operator becomes a call, whose text has one meaning. */
  public static SqlNode parsing(boolean tight, Supplier<SqlNode> parse) {
    return ScopedValue.where(TIGHT, tight).call(parse::get);
  }

  /** Returns whether the text that is being parsed has the tight precedence. */
  public static boolean isTight() {
    return TIGHT.orElse(false);
  }

  /** Returns the operator for the text that is being parsed. */
  public static SqlBinaryOperator operator() {
    return isTight() ? FunctionOperator.TIGHT_BIT_AND : FunctionOperator.BIT_AND;
  }
}
