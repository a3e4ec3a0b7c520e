package io.phenixdb.planner.lowering;

import io.phenixdb.planner.logical.convention.Plans;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/**
 * Aggregates with constants among their calls, which decorrelation adds to tell groups from the
 * lack of one:
 *
 * <pre>
 * Aggregate(k, SUM(v), LITERAL_AGG(true))  =&gt;  Project(k, s, true)
 *   i                                            Aggregate(k, SUM(v) AS s)
 *                                                  i
 * </pre>
 */
final class LiteralAggregates {
  private LiteralAggregates() {}

  static boolean contains(Aggregate aggregate) {
    return aggregate.getAggCallList().stream().anyMatch(LiteralAggregates::isLiteral);
  }

  private static boolean isLiteral(AggregateCall call) {
    return call.getAggregation().getKind() == SqlKind.LITERAL_AGG;
  }

  /** The same rows with the constants in a projection. */
  static RelNode projected(Aggregate aggregate) {
    List<AggregateCall> calls =
        aggregate.getAggCallList().stream().filter(call -> !isLiteral(call)).toList();
    RelNode rest =
        aggregate.copy(
            aggregate.getTraitSet(),
            aggregate.getInput(),
            aggregate.getGroupSet(),
            aggregate.getGroupSets(),
            calls);
    List<RexNode> columns = new ArrayList<>();
    for (int i = 0; i < aggregate.getGroupCount(); i++) {
      columns.add(aggregate.getCluster().getRexBuilder().makeInputRef(rest, i));
    }
    int next = aggregate.getGroupCount();
    for (AggregateCall call : aggregate.getAggCallList()) {
      columns.add(
          isLiteral(call)
              ? call.rexList.getFirst()
              : aggregate.getCluster().getRexBuilder().makeInputRef(rest, next++));
    }
    return Plans.projectAs(rest, columns, aggregate);
  }
}
