package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.plan.physical.Expression;
import org.apache.calcite.rel.type.RelDataType;

/**
 * A constant that Calcite has no exact literal for, such as a vector or a timestamp with
 * microseconds. It is a call without operands, so rules cannot look inside. Immutable.
 */
public final class ConstantOperator extends TypedOperator {
  private final Expression.Constant constant;

  /**
   * The operator of one value.
   *
   * @param number tells it from the statement's other constants
   */
  ConstantOperator(Expression.Constant constant, RelDataType type, int number) {
    super("CONSTANT#" + number, type);
    this.constant = constant;
  }

  /** The value. */
  public Expression.Constant constant() {
    return constant;
  }
}
