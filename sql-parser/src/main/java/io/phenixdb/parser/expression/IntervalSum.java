package io.phenixdb.parser.expression;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * An interval literal with months and with days or time, which no literal of Calcite has together.
 */
public final class IntervalSum extends SqlSpecialOperator {
  private final @Nullable String text;

  private IntervalSum(@Nullable String text) {
    super("INTERVAL", SqlKind.OTHER, 100);
    this.text = text;
  }

  /** Returns the sum of an interval of years and months and one of days and time. */
  public static SqlNode of(SqlParserPos position, SqlNode months, SqlNode days) {
    return new IntervalSum(null).createCall(position, months, days);
  }

  /** Returns the same for a literal, with its text. */
  static SqlNode literal(SqlParserPos position, String text, SqlNode months, SqlNode days) {
    return new IntervalSum(text).createCall(position, months, days);
  }

  /** Returns whether a node is such a sum; its operands are the months and the days. */
  public static boolean is(SqlNode node) {
    return node instanceof SqlCall call && call.getOperator() instanceof IntervalSum;
  }

  /** Writes the literal as it was, or the two with a plus between them. */
  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    if (text != null) {
      writer.keyword("INTERVAL");
      writer.literal("'" + text.replace("'", "''") + "'");
      return;
    }
    call.operand(0).unparse(writer, 0, 0);
    writer.sep("+", true);
    call.operand(1).unparse(writer, 0, 0);
  }
}
