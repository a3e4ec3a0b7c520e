package io.phenixdb.planner.logical.operator;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlOperator;

/**
 * One occurrence of an operator that is volatile or has a volatile operand. It equals no other
 * occurrence and hides what it computes, so no rule can merge or simplify it. Immutable.
 */
public final class VolatileOperator extends TypedOperator {
  private final SqlOperator hidden;

  VolatileOperator(SqlOperator hidden, RelDataType type, int number) {
    super("VOLATILE#" + number, type);
    this.hidden = hidden;
  }

  /** The operator that is executed. */
  public SqlOperator hidden() {
    return hidden;
  }

  @Override
  public boolean isDeterministic() {
    return false;
  }
}
