package io.phenixdb.parser.expression;

import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code SELECT DISTINCT ON (a, b) ...}: a condition of QUALIFY that holds for the first row of
 * each group. Which one is first is the query's ORDER BY to say, so that the planner resolves the
 * call {@link #FUNCTION}.
 */
public final class DistinctOn {
  /** The function that stands for the condition; its arguments are the expressions. */
  public static final String FUNCTION = "first_of_group";

  private DistinctOn() {}

  /** Returns the condition of QUALIFY with that of DISTINCT ON, where there is one. */
  public static @Nullable SqlNode qualified(
      @Nullable SqlNodeList expressions, @Nullable SqlNode condition) {
    if (expressions == null) {
      return condition;
    }
    SqlParserPos position = expressions.getParserPosition();
    SqlCall first = FunctionOperator.call(FUNCTION, position, expressions.getList());
    return condition == null
        ? first
        : SqlStdOperatorTable.AND.createCall(position, List.of(first, condition));
  }

  /** The expressions of DISTINCT ON in a condition of QUALIFY; none without it. */
  public static List<SqlNode> keys(@Nullable SqlNode condition) {
    if (!(condition instanceof SqlCall call)) {
      return List.of();
    }
    return call.getOperator().getName().equals(FUNCTION)
        ? call.getOperandList()
        : call.getKind() == SqlKind.AND ? keys(call.operand(0)) : List.of();
  }

  /** What the text wrote after QUALIFY, or null. */
  public static @Nullable SqlNode withoutKeys(@Nullable SqlNode condition) {
    return condition == null || keys(condition).isEmpty()
        ? condition
        : condition.getKind() == SqlKind.AND ? ((SqlCall) condition).operand(1) : null;
  }
}
