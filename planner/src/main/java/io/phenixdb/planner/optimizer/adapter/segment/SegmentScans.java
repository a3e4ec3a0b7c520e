package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.parser.error.CancelPoint;
import io.phenixdb.planner.logical.convention.Plans;
import java.util.List;
import org.apache.calcite.rel.RelNode;

/**
 * Gathers what reads one table into one scan.
 *
 * <pre>
 * Project(columns)              SegmentScan(t, columns, filter p, tiers)
 *   Filter(p)             =&gt;
 *     Scan(t)
 * </pre>
 *
 * <p>Projections that compute something, and filters with subqueries or correlated variables, stay
 * above.
 */
public final class SegmentScans {
  private SegmentScans() {}

  /** The plan with a {@link SegmentScan} for each access path. */
  public static RelNode gather(RelNode rel) {
    CancelPoint.check();
    AccessPath path = AccessPath.of(rel);
    if (path != null) {
      return new SegmentScan(rel.getCluster(), path);
    }
    List<RelNode> inputs = rel.getInputs().stream().map(SegmentScans::gather).toList();
    return inputs.isEmpty() ? rel : Plans.replaced(rel, inputs);
  }
}
