package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.engine.report.SegmentLoad;
import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.List;
import java.util.Set;

/** The segments that one shard has of a table, for placing them in tiers. Thread-safe. */
public interface MovableSegments {
  /** The size of the rows in COLD divided by their size in WARM, from a sample block; else 1. */
  @MethodId(-83863320)
  double coldRatio();

  /** How much each segment is read. */
  @MethodId(799513159)
  List<SegmentLoad> load();

  /**
   * Moves the rows of some segments, as {@link TierControl#moveTo} does.
   *
   * @param segmentIds those that were replaced meanwhile are skipped
   * @return rows moved
   */
  @MethodId(-1153308560)
  long move(Set<Long> segmentIds, TierPlace target, String reason);
}
