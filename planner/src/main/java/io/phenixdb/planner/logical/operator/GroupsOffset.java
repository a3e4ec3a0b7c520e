package io.phenixdb.planner.logical.operator;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.rex.RexWindowBound;

/**
 * The offset of a frame that counts groups of peers. Calcite's window knows only ROWS and RANGE, so
 * a frame of GROUPS is one of ROWS whose offsets are calls of this operator. Without offsets it is
 * one of RANGE. Immutable.
 */
public final class GroupsOffset extends TypedOperator {
  private GroupsOffset(RelDataType type) {
    super("GROUPS", type);
  }

  /** An offset of a number of groups. */
  public static RexNode of(RexBuilder builder, RexNode groups) {
    return builder.makeCall(groups.getType(), new GroupsOffset(groups.getType()), List.of(groups));
  }

  /** Whether the offsets of a window count groups. */
  public static boolean isIn(RexWindow window) {
    return Stream.of(window.getLowerBound(), window.getUpperBound())
        .anyMatch(bound ->
            bound.getOffset() instanceof RexCall call
                && call.getOperator() instanceof GroupsOffset);
  }

  /** The value of the offset of a bound, in whatever unit its frame has. */
  public static RexNode amount(RexWindowBound bound) {
    RexNode offset = requireNonNull(bound.getOffset());
    return offset instanceof RexCall call && call.getOperator() instanceof GroupsOffset
        ? call.getOperands().getFirst()
        : offset;
  }
}
