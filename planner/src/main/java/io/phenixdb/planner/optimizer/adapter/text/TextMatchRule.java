package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;

/**
 * Turns the condition that a row's texts match into a search.
 *
 * <pre>
 * Project(..., MATCH(t.a) AGAINST(q))            Project(..., score)
 *   Filter(MATCH(t.a) AGAINST(q) &gt; 0 AND p)  =&gt;    TextSearch(t, query q, filter p)
 *     Scan(t)
 * </pre>
 *
 * <p>Matches may be combined by AND and OR, with each other and with ordinary conditions. It does
 * not fire where the other conditions leave one row, such as one of a unique key.
 */
public final class TextMatchRule extends RelOptRule {
  /** Rows of a table for which it does not matter how they are read. */
  private static final int FEW_ROWS = 16;

  private final PlanLowering lowering;

  /** A rule that sees the indexes of the query's catalog. */
  public TextMatchRule(PlanLowering lowering) {
    super(operand(RelNode.class, any()), "TextMatchRule");
    this.lowering = lowering;
  }

  @Override
  public boolean matches(RelOptRuleCall call) {
    return call.rel(0) instanceof Filter || call.rel(0) instanceof Project;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    RelNode rel = call.rel(0);
    boolean computes = rel instanceof Project && AccessPath.of(rel) == null;
    MatchedRows rows =
        computes
            ? MatchedRows.demanded(rel.getInput(0), ((Project) rel).getProjects(), lowering)
            : MatchedRows.demanded(rel, List.of(), lowering);
    if (rows == null || leavesOne(rows.path(), rel)) {
      return;
    }
    call.transformTo(computes ? rows.under((Project) rel, null, lowering) : rows.alone(rel));
  }

  private static boolean leavesOne(AccessPath path, RelNode rel) {
    SegmentScan others = new SegmentScan(rel.getCluster(), path);
    return path.filter() != null
        && path.optTable().getRowCount() > FEW_ROWS
        && others.estimateRowCount(rel.getCluster().getMetadataQuery()) <= 1;
  }
}
