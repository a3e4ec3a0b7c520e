package io.phenixdb.planner.optimizer.adapter.search;

import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.plan.physical.NullOrder;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rex.RexNode;

/** The rows of an access path, which an index can return in the order of a {@link Rank}. */
public interface RankedRows {
  /** The access path without the conditions that only end the order. */
  AccessPath unbounded();

  /** The same without the conditions that say where a page begins. */
  default AccessPath allPages() {
    return unbounded();
  }

  /**
   * The best rows in their order: some columns of the path, then the rank.
   *
   * @param places positions among the columns of the path
   */
  RelNode first(List<Integer> places, RexNode limit, NullOrder nulls);

  /** Whether the index may miss rows. */
  boolean isApproximate();

  /** The cost of computing the rank of one row, in nanoseconds. */
  double rankCost();

  /** The cost of taking one more row from the index, in nanoseconds. */
  double searchCost();
}
