package io.phenixdb.planner.logical.convention;

import io.phenixdb.parser.error.CancelPoint;
import java.util.List;
import org.apache.calcite.plan.Strong;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;

/**
 * A rewrite that may change whether operands can be NULL. It keeps the types of the calls above
 * them right.
 */
public class Retyping extends RexShuttle {
  private final RelDataTypeFactory types;

  /** A rewrite that changes nothing yet. */
  protected Retyping(RelDataTypeFactory types) {
    this.types = types;
  }

  @Override
  public RexNode visitCall(RexCall call) {
    CancelPoint.check();
    boolean[] changed = {false};
    List<RexNode> operands = visitList(call.getOperands(), changed);
    return changed[0] ? call.clone(type(call, operands), operands) : call;
  }

  private RelDataType type(RexCall call, List<RexNode> operands) {
    boolean anyNullable = false;
    boolean becameNullable = false;
    for (int i = 0; i < operands.size(); i++) {
      boolean nullable = operands.get(i).getType().isNullable();
      anyNullable |= nullable;
      becameNullable |= nullable && !call.getOperands().get(i).getType().isNullable();
    }
    RelDataType type = call.getType();
    boolean nullable =
        switch (Strong.policy(call)) {
          case ANY -> anyNullable;
          case NOT_NULL -> false;
          default -> type.isNullable() || becameNullable;
        };
    return nullable == type.isNullable() ? type : types.createTypeWithNullability(type, nullable);
  }
}
