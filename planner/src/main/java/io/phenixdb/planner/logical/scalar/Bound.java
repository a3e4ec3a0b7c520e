package io.phenixdb.planner.logical.scalar;

import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/**
 * A comparison, read as a limit on one of its operands. Scans skip blocks by bounds, and gap
 * filling takes its range from them.
 *
 * @param kind the comparison, with the value on its left
 */
public record Bound(RexNode value, SqlKind kind, RexNode limit) {
  /** The bounds that a condition puts on its two operands; none unless it is a comparison. */
  public static List<Bound> of(RexNode condition) {
    if (!(condition instanceof RexCall call) || !call.isA(SqlKind.BINARY_COMPARISON)) {
      return List.of();
    }
    RexNode left = call.getOperands().getFirst();
    RexNode right = call.getOperands().getLast();
    return List.of(
        new Bound(left, call.getKind(), right), new Bound(right, call.getKind().reverse(), left));
  }

  /** The bound that holds where the comparison is false. */
  public Bound negated() {
    return new Bound(value, kind.negateNullSafe(), limit);
  }

  /** Whether the value is not below the limit. */
  public boolean isLower() {
    return kind == SqlKind.EQUALS
        || kind == SqlKind.GREATER_THAN
        || kind == SqlKind.GREATER_THAN_OR_EQUAL;
  }

  /** Whether the value is not above the limit. */
  public boolean isUpper() {
    return kind == SqlKind.EQUALS
        || kind == SqlKind.LESS_THAN
        || kind == SqlKind.LESS_THAN_OR_EQUAL;
  }

  /** Whether the limit itself is excluded. */
  public boolean isStrict() {
    return kind == SqlKind.GREATER_THAN || kind == SqlKind.LESS_THAN;
  }
}
