package io.phenixdb.planner.optimizer.topn;

import io.phenixdb.planner.logical.convention.LoweredRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.optimizer.adapter.rpi.RankedVectors;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.RankedRows;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScans;
import io.phenixdb.planner.optimizer.adapter.segment.WantedOrder;
import io.phenixdb.planner.optimizer.adapter.text.RankedTexts;
import io.phenixdb.planner.optimizer.cost.PlanCost;
import io.phenixdb.planner.optimizer.rule.QueryOptimizer;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.NullOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelFieldCollation.Direction;
import org.apache.calcite.rel.RelFieldCollation.NullDirection;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexDynamicParam;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Plans the ordered rows of one source of a top-N.
 *
 * @param order the sort keys that the source must be ordered by
 * @param planning gives the physical plan of a normalized one
 */
record SourcePlanner(
    OrderTrace.Source source,
    List<SortKey> order,
    PlanLowering lowering,
    Function<RelNode, PhysicalPlan> planning) {
  /** A search probes its joins with about this many rows at a time. */
  private static final double PROBED_ROWS = 64;

  private static final double MAX_PROBE_COST = 200_000;

  /** The rank in the first key, over the source's table, if the best rows come first. Else null. */
  @Nullable Rank rank() {
    return source.table() != null
            && Rank.of(source.onTable(source.keys().getFirst())) instanceof Rank rank
            && rank.ascending() != order.getFirst().descending()
        ? rank
        : null;
  }

  /** The search that has the order of the first key, or null. */
  @Nullable RankedRows search() {
    if (!(source.table() instanceof RelNode table) || !(rank() instanceof Rank rank)) {
      return null;
    }
    return RankedVectors.of(table, rank, lowering) instanceof RankedRows vectors
        ? vectors
        : RankedTexts.of(table, rank, lowering);
  }

  /** Whether an ordered index has the order of the first key. */
  boolean hasIndex() {
    if (!(source.table() instanceof RelNode table)
        || !(SegmentScans.gather(table) instanceof SegmentScan scan)) {
      return false;
    }
    SortKey key = new SortKey(0, order.getFirst().descending(), order.getFirst().nullsFirst());
    return scan.lowerInOrder(
            lowering,
            new WantedOrder(List.of(key), null, null, true),
            List.of(source.onTable(source.keys().getFirst())))
        != null;
  }

  /** The first rows up to the row goal: the source's columns, then the keys. */
  PhysicalPlan rows() {
    RelNode rel = source.rel();
    List<RexNode> values = Plans.columns(rel);
    List<String> names = new ArrayList<>(rel.getRowType().getFieldNames());
    List<RelFieldCollation> collations = new ArrayList<>();
    for (int i = 0; i < order.size(); i++) {
      collations.add(
          new RelFieldCollation(
              values.size(),
              order.get(i).descending() ? Direction.DESCENDING : Direction.ASCENDING,
              order.get(i).nullsFirst() ? NullDirection.FIRST : NullDirection.LAST));
      values.add(source.keys().get(i));
      names.add("$order" + (i + 1));
    }
    if (source.table() instanceof RelNode table) {
      values.replaceAll(source::onTable);
      rel = table;
    }
    RexNode goal =
        new RexDynamicParam(
            rel.getCluster().getTypeFactory().createSqlType(SqlTypeName.BIGINT),
            Expression.Parameter.ROW_GOAL);
    return search() instanceof RankedRows search
        ? lowering.lower(
            upToThresholds(searched(search, values, names, goal), search.isApproximate()))
        : planning.apply(
            LogicalSort.create(
                Plans.project(rel, values, names), RelCollations.of(collations), null, goal));
  }

  /**
   * Ends a search where a filter above its groups rejects all further rows. NULL keys at the start
   * stay, because they decide what the first row of their group is.
   */
  private RelNode upToThresholds(RelNode rows, boolean approximate) {
    RexBuilder builder = rows.getCluster().getRexBuilder();
    RexNode key = Plans.columns(rows).getLast();
    RexNode isNull = builder.makeCall(SqlStdOperatorTable.IS_NULL, key);
    return Plans.filter(
        rows,
        Rewrites.columns(_ -> key).apply(source.thresholds()).stream()
            // The distance NaN comes last, but passes a threshold such as 1 - distance > 0.8.
            .filter(threshold -> approximate || ((RexCall) threshold).getOperands().contains(key))
            .map(threshold ->
                order.getFirst().nullsFirst()
                    ? builder.makeCall(SqlStdOperatorTable.OR, isNull, threshold)
                    : threshold)
            .toList());
  }

  /** The search gives the rank, so the vectors or texts are fetched only if they are selected. */
  private RelNode searched(
      RankedRows search, List<RexNode> values, List<String> names, RexNode goal) {
    RexCall rank = Objects.requireNonNull(rank()).call();
    int width = search.unbounded().columns().size();
    List<RexNode> ranked =
        Rewrites.calls(call -> call.equals(rank) ? new RexInputRef(width, call.getType()) : null)
            .apply(values);
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(ranked, null);
    RelNode rows =
        search.first(
            read.clear(width).asList(),
            goal,
            Objects.requireNonNull(rank()).unrankedFirst(order.getFirst().nullsFirst())
                ? NullOrder.FIRST
                : NullOrder.LAST);
    List<RexNode> columns = Plans.columns(rows);
    return Plans.project(
        rows, Rewrites.substituted(field -> columns.get(read.indexOf(field))).apply(ranked), names);
  }

  /** The joins above a search; null without either. */
  AdaptivePlan.@Nullable Joins joins(PlanCost costs) {
    if (!(search() instanceof RankedRows search)
        || !Plans.has(source.joined(), Join.class)
        || Plans.has(source.joined(), Correlate.class)) {
      return null;
    }
    RelNode rows =
        Lineage.appended(
            source.joined(),
            source.joinedKey(),
            (table, _) ->
                new SegmentScan(
                    table.getCluster(), search.allPages().withColumn(ScanRequest.ROW_ID)));
    if (rows == null) {
      return null;
    }
    RelNode ids =
        QueryOptimizer.pruned(
            Plans.project(
                rows, List.of(Plans.columns(rows).getLast()), List.of(HiddenColumns.ROW_ID)));
    PhysicalPlan candidates = planning.apply(ids);
    double cost = costs.of(candidates);
    List<Integer> probedColumns = new ArrayList<>();
    // With shards, each probe would be a call back from the shard that searches.
    PhysicalPlan probe =
        lowering.context().catalog().sharding().hasShards() ? null : probe(ids, probedColumns);
    return new AdaptivePlan.Joins(
        search.unbounded().table(),
        candidates,
        cost,
        (long) (cost / search.searchCost()),
        probe != null && costs.of(probe) <= MAX_PROBE_COST ? probe : null,
        probedColumns);
  }

  /** The plan of some row ids, with a working table in the place of their table, or null. */
  private @Nullable PhysicalPlan probe(RelNode ids, List<Integer> probedColumns) {
    OrderTrace trace = new OrderTrace(ids, List.of(new SortKey(0, false, false)));
    OrderTrace.Source origin = trace.sources().getFirst();
    if (trace.sources().size() > 1 || !(origin.table() instanceof RelNode table)) {
      return null;
    }
    probedColumns.addAll(Objects.requireNonNull(AccessPath.of(table)).columns());
    RelNode probed =
        LoweredRel.workingTable(
            table, AdaptivePlan.Joins.PROBED, lowering.columns(table.getRowType()), PROBED_ROWS);
    return planning.apply(
        trace.replaced(
            List.of(
                table.equals(origin.rel()) ? probed : Plans.withInput(origin.rel(), 0, probed))));
  }
}
