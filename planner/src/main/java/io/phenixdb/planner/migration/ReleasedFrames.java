package io.phenixdb.planner.migration;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.expression.GroupsWindow;
import java.math.BigDecimal;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Reads the frames of GROUPS in the definitions of release fa9bea57 and earlier. These stored, and
 * dumped, {@code GROUPS n PRECEDING} as {@code ROWS m PRECEDING} with m = 2^40 + min(n, 2^40).
 * Stateless.
 */
final class ReleasedFrames extends SqlShuttle {
  private static final BigDecimal BASE = BigDecimal.valueOf(1L << 40);

  private ReleasedFrames() {}

  /** The tree of a stored text with such frames as GROUPS. */
  static SqlNode migrated(SqlNode tree) {
    return requireNonNull(tree.accept(new ReleasedFrames()));
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    SqlNode visited = super.visit(call);
    if (!(visited instanceof SqlWindow window)
        || window instanceof GroupsWindow
        || !window.isRows()
        || (groups(window.getLowerBound()) == null && groups(window.getUpperBound()) == null)) {
      return visited;
    }
    GroupsWindow migrated = new GroupsWindow(window);
    if (groups(window.getLowerBound()) instanceof SqlNode lower) {
      migrated.setLowerBound(lower);
    }
    if (groups(window.getUpperBound()) instanceof SqlNode upper) {
      migrated.setUpperBound(upper);
    }
    return migrated;
  }

  /** The bound with its number of groups; null if it has none. */
  private static @Nullable SqlNode groups(@Nullable SqlNode bound) {
    if (!(bound instanceof SqlCall call)
        || !(call.operand(0) instanceof SqlNumericLiteral offset)
        || !offset.isInteger()) {
      return null;
    }
    BigDecimal groups = offset.getValueAs(BigDecimal.class).subtract(BASE);
    SqlParserPos position = bound.getParserPosition();
    return groups.signum() < 0 || groups.compareTo(BASE) > 0
        ? null
        : call.getOperator()
            .createCall(position, SqlLiteral.createExactNumeric(groups.toPlainString(), position));
  }
}
