package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import java.util.List;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the single row that gives a search its query vector, as in "more like this", and makes its
 * columns parameters of the sort.
 *
 * <pre>
 * Sort(t.e &lt;=&gt; q.e, limit 10)        Correlate($c)
 *   Join                        =&gt;      q
 *     t                                 Sort(t.e &lt;=&gt; $c.e, limit 10)
 *     q                                   Join(t, one row of $c)
 * </pre>
 *
 * <p>The two are equal only while {@code q} has at most one row.
 */
final class QueryRow {
  private static final double MAX_ESTIMATED_ROWS = 1.5;

  private QueryRow() {}

  /** The lateral join, or null if the trace of a sort has not ended at such a join. */
  static @Nullable Correlate lateral(Sort sort, OrderTrace trace) {
    OrderTrace.Source end = trace.sources().getFirst();
    if (trace.sources().size() > 1
        || !(end.rel() instanceof Join)
        || !(Rank.of(end.keys().getFirst()) instanceof Rank rank)) {
      return null;
    }
    for (RexNode operand : rank.call().getOperands()) {
      if (RexUtil.containsInputRef(operand)
          && atOrigin(sort, end.route(), end.rel(), operand) instanceof Correlate join) {
        return join;
      }
    }
    return null;
  }

  /** Whether that join does more than leave out some rows, such as the query's own. */
  static boolean selectsRows(OrderTrace trace) {
    Join join = (Join) trace.sources().getFirst().rel();
    return !RelOptUtil.conjunctions(join.getCondition()).stream()
        .allMatch(conjunct -> conjunct.isA(SqlKind.NOT_EQUALS));
  }

  /** Follows a value down to the first input that is expected to have one row. */
  private static @Nullable Correlate atOrigin(
      Sort sort, List<Integer> route, RelNode rel, RexNode value) {
    if (!(Lineage.of(rel, value) instanceof Lineage from)) {
      return null;
    }
    RelNode input = rel.getInput(from.input());
    // A row without a table may be the result of this rewrite.
    if (!Plans.has(input, TableScan.class) && !Plans.has(input, LoweredRel.class)) {
      return null;
    }
    List<Integer> toInput = Lineage.plus(route, from.input());
    return Plans.rows(SegmentScans.gather(input)) <= MAX_ESTIMATED_ROWS
        ? correlated(sort, toInput, input)
        : atOrigin(sort, toInput, input, from.value());
  }

  private static @Nullable Correlate correlated(Sort sort, List<Integer> route, RelNode row) {
    RelOptCluster cluster = sort.getCluster();
    RexBuilder builder = cluster.getRexBuilder();
    CorrelationId id = cluster.createCorrel();
    RexNode variable = builder.makeCorrel(row.getRowType(), id);
    ImmutableBitSet all = ImmutableBitSet.range(row.getRowType().getFieldCount());
    RelNode values =
        Plans.projectAs(
            LogicalValues.createOneRow(cluster),
            all.asList().stream().map(field -> builder.makeFieldAccess(variable, field)).toList(),
            row);
    RelNode right = Plans.withInput(sort, 0, OrderTrace.replaced(sort.getInput(), route, values));
    // A part that is lowered already has numbered its outer values without these.
    return Plans.has(right, LoweredRel.class)
        ? null
        : LogicalCorrelate.create(row, right, List.of(), id, all, JoinRelType.INNER);
  }
}
