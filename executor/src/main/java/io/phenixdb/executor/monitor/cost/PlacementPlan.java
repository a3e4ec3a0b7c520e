package io.phenixdb.executor.monitor.cost;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.MovableSegments;
import io.phenixdb.storage.engine.report.SegmentLoad;
import java.util.List;

/**
 * A placement of all segments.
 *
 * @param hourlyCost of their storage and their requests
 * @param readMillis the mean time of a read whose block is not cached
 * @param feasible whether it meets the latency target or the budget of its goal
 * @param moves that lead to it from the current placement
 */
public record PlacementPlan(
    double hourlyCost, double readMillis, boolean feasible, List<Move> moves) {

  /** Segments of one table that go from one tier to another. */
  public record Move(
      TableDefinition table,
      MovableSegments storage,
      TierPlace from,
      TierPlace to,
      List<SegmentLoad> segments) {}
}
