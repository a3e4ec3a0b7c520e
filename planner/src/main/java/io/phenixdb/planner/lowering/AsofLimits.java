package io.phenixdb.planner.lowering;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import java.util.List;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;

/**
 * Finds the conditions of an ASOF join that end its search: those over the left row alone, and
 * tolerances such as {@code t.at - q.at <= INTERVAL '1' MINUTE}, which a farther row fails too.
 *
 * @param leftWidth the columns of the left side come first
 * @param moment that of the right side, over the columns of both
 * @param before whether the search goes back in time
 */
record AsofLimits(int leftWidth, RexNode moment, boolean before) {

  /** How a value changes when the moment rises. */
  private enum Course {
    STEADY,
    RISING,
    FALLING,
    UNKNOWN;

    Course negated() {
      return this == RISING ? FALLING : this == FALLING ? RISING : this;
    }

    Course plus(Course other) {
      return this == STEADY ? other : other == STEADY || other == this ? this : UNKNOWN;
    }
  }

  /**
   * Whether a deterministic condition that is not true for a right row is not for a farther one.
   */
  boolean isLimit(RexNode condition) {
    if (!condition.isA(SqlKind.ORDER_COMPARISON)) {
      return course(condition) == Course.STEADY;
    }
    Course lead = difference(((RexCall) condition).getOperands());
    boolean greater = condition.isA(List.of(SqlKind.GREATER_THAN, SqlKind.GREATER_THAN_OR_EQUAL));
    return lead == Course.STEADY || lead == (greater == before ? Course.RISING : Course.FALLING);
  }

  private Course difference(List<RexNode> operands) {
    return course(operands.get(0)).plus(course(operands.get(1)).negated());
  }

  private Course course(RexNode node) {
    if (RelOptUtil.InputFinder.bits(node).length() <= leftWidth) {
      return Course.STEADY;
    }
    if (node.equals(moment)) {
      return Course.RISING;
    }
    if (!(node instanceof RexCall call)
        || !call.getOperands().stream().allMatch(AsofLimits::isPlain)) {
      return Course.UNKNOWN;
    }
    if (call.getType().getSqlTypeName() == SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE) {
      return Course.UNKNOWN; // days are added by the clock, which is set back now and then
    }
    List<RexNode> operands = call.getOperands();
    return switch (BuiltinOperator.functionOf(call)) {
      case ArithmeticOperator.ADD, DatetimeFunction.DATETIME_PLUS ->
          course(operands.get(0)).plus(course(operands.get(1)));
      case ArithmeticOperator.SUBTRACT,
          DatetimeFunction.DATETIME_MINUS,
          DatetimeFunction.DATETIME_DIFFERENCE ->
          difference(operands);
      case null, default ->
          ConversionOperator.isConversion(call) && widens(operands.get(0), call)
              ? course(operands.get(0))
              : Course.UNKNOWN;
    };
  }

  /** Not NaN, times of day that go round, or months of unequal length: those break the order. */
  private static boolean isPlain(RexNode operand) {
    SqlTypeName name = operand.getType().getSqlTypeName();
    return SqlTypeUtil.isExactNumeric(operand.getType())
        || SqlTypeName.DAY_INTERVAL_TYPES.contains(name)
        || name == SqlTypeName.DATE
        || name == SqlTypeName.TIMESTAMP
        || name == SqlTypeName.TIMESTAMP_WITH_LOCAL_TIME_ZONE;
  }

  private static boolean widens(RexNode operand, RexCall cast) {
    return (SqlTypeUtil.isExactNumeric(operand.getType())
            && SqlTypeUtil.isExactNumeric(cast.getType()))
        || operand.getType().getSqlTypeName() == cast.getType().getSqlTypeName();
  }
}
