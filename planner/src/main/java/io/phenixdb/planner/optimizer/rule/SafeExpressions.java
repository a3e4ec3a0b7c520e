package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import java.math.BigDecimal;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.sql.type.SqlTypeUtil;

/** Tells expressions that raise no error, so that they may be computed for additional rows. */
final class SafeExpressions {
  private SafeExpressions() {}

  /** Whether an expression is known to have a value for any row. */
  static boolean neverFails(RexNode expression) {
    if (!(expression instanceof RexCall call)) {
      return expression instanceof RexInputRef || expression instanceof RexLiteral;
    }
    List<RexNode> operands = call.getOperands();
    if (!operands.stream().allMatch(SafeExpressions::neverFails)) {
      return false;
    }
    if (call.getType().getSqlTypeName() != SqlTypeName.DECIMAL
        || !operands.stream().allMatch(operand -> SqlTypeUtil.isExactNumeric(operand.getType()))
        || operands.isEmpty()) {
      return false;
    }
    int first = wholeDigits(operands.getFirst());
    int last = wholeDigits(operands.getLast());
    int room = wholeDigits(call);
    if (ConversionOperator.isConversion(call)) {
      return room >= first && call.getType().getScale() >= operands.getFirst().getType().getScale();
    }
    return BuiltinOperator.functionOf(call) instanceof ArithmeticOperator operator
        && switch (operator) {
          case ADD, SUBTRACT -> room > Math.max(first, last);
          case MULTIPLY -> room >= first + last;
          case DIVIDE -> room >= first && isAtLeastOne(operands.getLast());
          case MODULO, NEGATE, ABS -> false;
        };
  }

  private static int wholeDigits(RexNode number) {
    return number.getType().getPrecision() - Math.max(0, number.getType().getScale());
  }

  private static boolean isAtLeastOne(RexNode number) {
    if (ConversionOperator.isConversion(number)) {
      return isAtLeastOne(((RexCall) number).getOperands().getFirst());
    }
    return number instanceof RexLiteral literal
        && literal.getValueAs(BigDecimal.class) instanceof BigDecimal value
        && value.compareTo(BigDecimal.ONE) >= 0;
  }
}
