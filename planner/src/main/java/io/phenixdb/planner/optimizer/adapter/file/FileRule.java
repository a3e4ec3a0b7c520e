package io.phenixdb.planner.optimizer.adapter.file;

import io.phenixdb.planner.catalog.file.FileTable;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rex.RexCall;

/**
 * Gives a file its operator.
 *
 * <pre>
 * TableFunctionScan(FILE(f))   =&gt;   File(f, all columns)
 * </pre>
 */
public final class FileRule extends RelOptRule {

  /** A rule without state. */
  public FileRule() {
    super(operand(LogicalTableFunctionScan.class, any()), "FileRule");
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    LogicalTableFunctionScan scan = call.rel(0);
    if (scan.getCall() instanceof RexCall function
        && function.getOperator() instanceof FileFunction read) {
      FileTable file = read.file();
      call.transformTo(
          new FileRel(
              scan.getCluster(),
              scan.getRowType(),
              file,
              IntStream.range(0, file.columns().size()).boxed().toList()));
    }
  }
}
