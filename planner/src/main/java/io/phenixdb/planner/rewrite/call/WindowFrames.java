package io.phenixdb.planner.rewrite.call;

import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * Functions that look at the whole partition whatever the frame says, so that they can share a
 * window with others: Calcite refuses a frame beside them. Stateless.
 */
public final class WindowFrames {
  private static final Set<String> WHOLE_PARTITION =
      Set.of(
          "ROW_NUMBER",
          "RANK",
          "DENSE_RANK",
          "PERCENT_RANK",
          "CUME_DIST",
          "NTILE",
          "LAG",
          "LEAD",
          "ANOMALY_SCORE");

  private WindowFrames() {}

  /** A call with OVER, without a frame that its function does not look at. */
  public static SqlCall rewritten(SqlCall over) {
    SqlWindow window = over.operand(1);
    boolean hasFrame = window.getLowerBound() != null || window.getUpperBound() != null;
    if (!hasFrame || !(over.operand(0) instanceof SqlCall function) || !ignoresFrame(function)) {
      return over;
    }
    SqlParserPos position = window.getParserPosition();
    SqlWindow whole =
        SqlWindow.create(
            null,
            null,
            window.getPartitionList(),
            window.getOrderList(),
            SqlLiteral.createBoolean(false, position),
            null,
            null,
            null,
            SqlWindow.createExcludeNoOthers(position),
            position);
    return over.getOperator().createCall(over.getParserPosition(), function, whole);
  }

  private static boolean ignoresFrame(SqlCall function) {
    return WHOLE_PARTITION.contains(function.getOperator().getName().toUpperCase(Locale.ROOT));
  }
}
