package io.phenixdb.parser.expression;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlPrefixOperator;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** A sign before a value that is another spelling of a function. */
public final class PrefixFunction extends SqlPrefixOperator {
  /** Looser than arithmetic, tighter than comparisons. */
  private static final int PRECEDENCE = 36;

  /** Tighter than the binary operators of text queries. */
  private static final int TIGHT_PRECEDENCE = 80;

  /** {@code ~a}: all bits turned. */
  public static final PrefixFunction BIT_NOT = new PrefixFunction("~", "bitnot");

  /** {@code |/ a}: the square root. */
  public static final PrefixFunction SQUARE_ROOT = new PrefixFunction("|/", "sqrt");

  /** {@code ||/ a}: the cube root. */
  public static final PrefixFunction CUBE_ROOT = new PrefixFunction("||/", "cbrt");

  /** {@code @ a}: the absolute value. */
  public static final PrefixFunction ABSOLUTE = new PrefixFunction("@", "abs");

  /** {@code !! q}: the negation of a text query. */
  public static final PrefixFunction QUERY_NOT =
      new PrefixFunction("!!", "tsquery_not", TIGHT_PRECEDENCE);

  private final String function;

  private PrefixFunction(String symbol, String function) {
    this(symbol, function, PRECEDENCE);
  }

  private PrefixFunction(String symbol, String function, int precedence) {
    super(symbol, SqlKind.OTHER, precedence, null, null, null);
    this.function = function;
  }

  @Override
  @SuppressWarnings("NullAway") // the operand is there, Calcite's annotation does not say so
  public SqlCall createCall(
      @Nullable SqlLiteral functionQualifier,
      SqlParserPos position,
      @Nullable SqlNode... operands) {
    return FunctionOperator.call(function, position, List.of(operands[0]));
  }
}
