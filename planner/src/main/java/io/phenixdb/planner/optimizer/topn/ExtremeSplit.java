package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.search.Monotone;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * Separates the minimum or maximum that orders some groups from their other aggregates. A search
 * then finds the first groups, and only those are read whole.
 *
 * <pre>
 * Aggregate(doc; MIN(distance), COUNT(*))   =&gt;   Join(doc)
 *   X                                              Aggregate(doc; MIN(distance)) of X
 *                                                  Aggregate(doc; COUNT(*)) of X
 * </pre>
 */
final class ExtremeSplit {
  private ExtremeSplit() {}

  /** The operator at which a trace has ended, split if it is such an aggregate. */
  static RelNode of(OrderTrace.Source source) {
    return source.rel() instanceof Aggregate groups
            && groups.getGroupType() == Aggregate.Group.SIMPLE
            && groups.getGroupCount() > 0
            && groups.getAggCallList().size() > 1
            && Monotone.find(source.keys().getFirst(), RexInputRef.class::isInstance)
                instanceof Monotone(RexInputRef column, _, _)
            && column.getIndex() >= groups.getGroupCount()
        ? split(groups, column.getIndex())
        : source.rel();
  }

  private static RelNode split(Aggregate groups, int column) {
    int keyCount = groups.getGroupCount();
    List<AggregateCall> others = new ArrayList<>(groups.getAggCallList());
    AggregateCall extreme = others.remove(column - keyCount);
    if (!extreme.getAggregation().getKind().belongsTo(Set.of(SqlKind.MIN, SqlKind.MAX))) {
      return groups;
    }
    RexBuilder builder = groups.getCluster().getRexBuilder();
    List<RexNode> equalKeys =
        Plans.columns(groups).subList(0, keyCount).stream()
            .map(key ->
                builder.makeCall(
                    SqlStdOperatorTable.IS_NOT_DISTINCT_FROM,
                    key,
                    RexUtil.shift(key, keyCount + 1)))
            .toList();
    RelNode join =
        Plans.join(
            with(groups, List.of(extreme)),
            JoinRelType.INNER,
            with(groups, others),
            RexUtil.composeConjunction(builder, equalKeys));
    List<RexNode> columns = Plans.columns(join);
    columns.subList(keyCount + 1, 2 * keyCount + 1).clear();
    columns.add(column, columns.remove(keyCount));
    return Plans.projectAs(join, columns, groups);
  }

  private static RelNode with(Aggregate groups, List<AggregateCall> calls) {
    return groups.copy(groups.getTraitSet(), groups.getInput(), groups.getGroupSet(), null, calls);
  }
}
