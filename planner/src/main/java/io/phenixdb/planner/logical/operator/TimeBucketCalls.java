package io.phenixdb.planner.logical.operator;

import io.phenixdb.parser.expression.FunctionOperator;
import io.phenixdb.parser.expression.IntervalLiterals;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.Nullable;

/**
 * The syntax of {@code TIME_BUCKET(width, time [, zone] [, origin] [, offset])}, whose arguments
 * also have TimescaleDB's names. Stateless.
 */
public final class TimeBucketCalls {
  /** The name of an arranged call whose third argument is the origin, even if it is a string. */
  public static final String WITH_ORIGIN = "$TIME_BUCKET_WITH_ORIGIN";

  private static final int WITH_ALL = 5;

  private TimeBucketCalls() {}

  /** A call with all arguments by position, and with intervals in place of their texts. */
  public static SqlCall arranged(SqlCall call) {
    SqlNode origin = named(call, "origin");
    SqlNode offset = named(call, "offset");
    List<SqlNode> operands = new ArrayList<>(NamedNotation.positional(call).getOperandList());
    int last = operands.size() - 1;
    if (last > 0) {
      operands.set(0, interval(operands.getFirst()));
    }
    if (offset != null || operands.size() == WITH_ALL) {
      operands.set(last, interval(operands.get(last)));
      if (SqlUtil.isNullLiteral(operands.get(last - 1), false) && last > 2) {
        operands.remove(last - 1); // a NULL only skips the origin, as in TimescaleDB
      }
    }
    boolean originIsThird = origin != null && operands.indexOf(origin) == 2;
    return FunctionOperator.call(
        originIsThird ? WITH_ORIGIN : "TIME_BUCKET", call.getParserPosition(), operands);
  }

  private static @Nullable SqlNode named(SqlCall call, String name) {
    for (SqlNode operand : call.getOperandList()) {
      if (operand.getKind() == SqlKind.ARGUMENT_ASSIGNMENT
          && ((SqlCall) operand).<SqlIdentifier>operand(1).getSimple().equalsIgnoreCase(name)) {
        return ((SqlCall) operand).operand(0);
      }
    }
    return null;
  }

  /** A string literal as an interval; any other node as it is. */
  public static SqlNode interval(SqlNode operand) {
    return operand instanceof SqlCharStringLiteral text
        ? IntervalLiterals.of(text.getParserPosition(), text.getValueAs(String.class))
        : operand;
  }
}
