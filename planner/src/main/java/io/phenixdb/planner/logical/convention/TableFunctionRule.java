package io.phenixdb.planner.logical.convention;

import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;

/**
 * Gives the table functions of one class their operator.
 *
 * <pre>
 * TableFunctionScan(CHANGES(t))   =&gt;   Changes(t)
 * </pre>
 */
public final class TableFunctionRule<F> extends RelOptRule {
  /** Makes the operator for a call. */
  public interface Factory<F> {
    RelNode create(RelOptCluster cluster, RelDataType rowType, F function, List<RexNode> arguments);
  }

  private final Class<F> type;
  private final Factory<F> factory;

  public TableFunctionRule(Class<F> type, Factory<F> factory) {
    super(operand(LogicalTableFunctionScan.class, any()), type.getSimpleName() + "Rule");
    this.type = type;
    this.factory = factory;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    LogicalTableFunctionScan scan = call.rel(0);
    if (scan.getCall() instanceof RexCall invoked && type.isInstance(invoked.getOperator())) {
      F function = type.cast(invoked.getOperator());
      call.transformTo(
          factory.create(scan.getCluster(), scan.getRowType(), function, invoked.getOperands()));
    }
  }
}
