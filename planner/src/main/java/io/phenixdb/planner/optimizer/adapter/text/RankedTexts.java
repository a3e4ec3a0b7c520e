package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.search.RankedRows;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.plan.physical.NullOrder;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/** The rows of an access path by their score in a full-text index. */
public final class RankedTexts implements RankedRows {
  private static final double RANK_COST = 2_000;
  private static final double SEARCH_COST = 2_000;

  private final RelNode table;
  private final RexCall score;
  private final MatchedRows rows;
  private final PlanLowering lowering;

  private RankedTexts(RelNode table, RexCall score, MatchedRows rows, PlanLowering lowering) {
    this.table = table;
    this.score = score;
    this.rows = rows;
    this.lowering = lowering;
  }

  /** Null if the rank is no score that indexes compute. */
  public static @Nullable RankedRows of(RelNode table, Rank rank, PlanLowering lowering) {
    MatchedRows rows = MatchedRows.ranked(table, rank.call(), lowering);
    return rows == null ? null : new RankedTexts(table, rank.call(), rows, lowering);
  }

  @Override
  public AccessPath unbounded() {
    return rows.path();
  }

  @Override
  public RelNode first(List<Integer> places, RexNode limit, NullOrder nulls) {
    List<RexNode> values =
        Stream.concat(places.stream().map(Plans.columns(table)::get), Stream.of(score)).toList();
    return rows.under(
        Plans.project(table, values, null), new TextSearchRel.Best(limit, null), lowering);
  }

  @Override
  public boolean isApproximate() {
    return false;
  }

  @Override
  public double rankCost() {
    return RANK_COST;
  }

  @Override
  public double searchCost() {
    return SEARCH_COST;
  }
}
