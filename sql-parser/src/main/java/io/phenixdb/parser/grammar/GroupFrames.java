package io.phenixdb.parser.grammar;

import io.phenixdb.parser.error.ParseError;
import java.math.BigDecimal;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlWindow;
import org.jspecify.annotations.Nullable;

/**
 * Window frames of GROUPS, which Calcite's syntax tree has no place for. A frame without offsets is
 * that of RANGE; one with offsets is written as a frame of ROWS whose offsets are larger by {@link
 * #MARK}, a number of rows that no partition has, and read back by the planner. Stateless.
 */
public final class GroupFrames {
  /** What is added to an offset that counts groups of peers. */
  public static final long MARK = 1L << 40;

  private GroupFrames() {}

  /** Whether a bound is an offset PRECEDING or FOLLOWING. */
  static boolean hasOffset(@Nullable SqlNode bound) {
    return bound instanceof SqlCall call
        && (call.getOperator() == SqlWindow.PRECEDING_OPERATOR
            || call.getOperator() == SqlWindow.FOLLOWING_OPERATOR);
  }

  /** The bound of a frame of GROUPS with its offset marked; 0A000 unless that is a number. */
  static @Nullable SqlNode marked(@Nullable SqlNode bound) {
    if (bound == null || !hasOffset(bound)) {
      return bound;
    }
    BigDecimal offset = offset(bound);
    if (offset == null) {
      throw ParseError.unsupported(
          bound.getParserPosition(), "the offset of a GROUPS frame must be a whole number", null);
    }
    return offset.signum() < 0
        ? bound
        : withOffset(bound, offset.min(BigDecimal.valueOf(MARK)).add(BigDecimal.valueOf(MARK)));
  }

  /**
   * The bound of a frame of ROWS, with an offset beyond the marked ones made smaller than them.
   * Marked offsets stay, because stored views write GROUPS that way.
   */
  static @Nullable SqlNode limited(@Nullable SqlNode bound) {
    BigDecimal offset = bound != null && hasOffset(bound) ? offset(bound) : null;
    return bound != null && offset != null && offset.compareTo(BigDecimal.valueOf(2 * MARK)) > 0
        ? withOffset(bound, BigDecimal.valueOf(MARK - 1))
        : bound;
  }

  private static @Nullable BigDecimal offset(SqlNode bound) {
    return ((SqlCall) bound).operand(0) instanceof SqlNumericLiteral literal && literal.isInteger()
        ? literal.bigDecimalValue()
        : null;
  }

  private static SqlNode withOffset(SqlNode bound, BigDecimal offset) {
    return ((SqlCall) bound)
        .getOperator()
        .createCall(
            bound.getParserPosition(),
            SqlLiteral.createExactNumeric(offset.toPlainString(), bound.getParserPosition()));
  }

  /** Whether a bound counts groups of peers. */
  public static boolean isMarked(@Nullable SqlNode bound) {
    return bound instanceof SqlCall call
        && hasOffset(call)
        && call.operand(0) instanceof SqlNumericLiteral offset
        && offset.bigDecimalValue().compareTo(BigDecimal.valueOf(MARK)) >= 0;
  }

  /** The bound as it was written. */
  public static SqlNode unmarked(SqlNode bound) {
    BigDecimal offset = isMarked(bound) ? offset(bound) : null;
    return offset == null ? bound : withOffset(bound, offset.subtract(BigDecimal.valueOf(MARK)));
  }
}
