package io.phenixdb.planner.printer.postgres;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/** How tightly an expression binds, as far as PostgreSQL relies on that to omit parentheses. */
enum Precedence {
  OR,
  AND,
  NOT,
  OPERATOR,
  SUM,
  PRODUCT,
  PRIMARY;

  /** Whether an operand of a call needs parentheses. */
  static boolean needsParentheses(SqlCall call, SqlNode operand, boolean first) {
    Precedence inner = of(operand);
    Precedence outer =
        call.getKind() == SqlKind.BETWEEN || call.getKind() == SqlKind.NOT_IN ? OPERATOR : of(call);
    return switch (outer) {
      case OR, AND, NOT -> inner.compareTo(outer) < 0;
      case SUM, PRODUCT -> inner.compareTo(outer) < (first ? 0 : 1);
      case OPERATOR, PRIMARY -> inner != PRIMARY;
    };
  }

  private static Precedence of(SqlNode node) {
    if (!(node instanceof SqlCall call)) {
      return PRIMARY;
    }
    return switch (call.getKind()) {
      case OR, BETWEEN -> OR;
      case AND -> AND;
      case NOT, NOT_IN -> NOT;
      case PLUS, MINUS -> SUM;
      case TIMES, DIVIDE -> PRODUCT;
      case CASE,
          CAST,
          ROW,
          EXISTS,
          OVER,
          FILTER,
          WITHIN_GROUP,
          ITEM,
          DOT,
          NEXT_VALUE,
          ARRAY_VALUE_CONSTRUCTOR,
          ARRAY_QUERY_CONSTRUCTOR ->
          PRIMARY;
      default ->
          call.getOperator() instanceof SqlFunction && ExpressionText.symbol(call) == null
              ? PRIMARY
              : OPERATOR;
    };
  }
}
