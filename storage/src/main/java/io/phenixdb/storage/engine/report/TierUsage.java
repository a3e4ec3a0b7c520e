package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A table's usage of a tier: live rows, stored bytes (including dead rows until compaction) and
 * segments (0 for the delta).
 */
public record TierUsage(TierPlace place, long rows, long bytes, int segments) {

  /** Both together, of the same place. */
  public TierUsage and(TierUsage other) {
    return new TierUsage(place, rows + other.rows, bytes + other.bytes, segments + other.segments);
  }

  /** The tier, or the one that a user-defined tier is a part of. */
  public Tier tier() {
    return place.tier();
  }

  /**
   * The use of each tier by some parts of a table together, from the nearest tier to the farthest.
   */
  public static List<TierUsage> sum(List<List<TierUsage>> parts) {
    Map<TierPlace, TierUsage> sums = new LinkedHashMap<>();
    parts.forEach(part -> part.forEach(usage -> sums.merge(usage.place(), usage, TierUsage::and)));
    return sums.values().stream().sorted(Comparator.comparing(TierUsage::tier)).toList();
  }
}
