package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.TierMove;
import io.phenixdb.storage.table.segment.Segment;

/** The totals of one tier move, by source tier. Confined to one thread. */
final class MoveSums {
  private final TierPlace target;
  private final long[] rows = new long[Tier.values().length];
  private final long[] bytes = new long[Tier.values().length];

  MoveSums(TierPlace target) {
    this.target = target;
  }

  /** Where the rows go. */
  TierPlace target() {
    return target;
  }

  /** Rows of a segment, which is still where it was, are moved. */
  void add(Segment segment, long moved) {
    rows[segment.tier().ordinal()] += moved;
    bytes[segment.tier().ordinal()] +=
        Math.round((double) segment.sizeBytes() * moved / Math.max(1, segment.rows()));
  }

  /** Writes it down. */
  void tell(MoveLog moves, long nowMillis, long tableId, String reason) {
    for (Tier from : Tier.values()) {
      int of = from.ordinal();
      if (rows[of] > 0) {
        moves.add(
            new TierMove(
                nowMillis, tableId, from, target.tier(), rows[of], bytes[of], reason, null, null));
      }
    }
  }
}
