package io.phenixdb.storage.report;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;

/**
 * How much of a table lies in a tier: rows (without those deleted or replaced), bytes at rest (with
 * them, until compaction), and segments (0 for the delta).
 */
public record TierUsage(TierPlace place, long rows, long bytes, int segments) {

  /** Both together, of the same place. */
  public TierUsage and(TierUsage other) {
    return new TierUsage(place, rows + other.rows, bytes + other.bytes, segments + other.segments);
  }

  /** The tier, or the one that a tier of one's own is a part of. */
  public Tier tier() {
    return place.tier();
  }
}
