package io.phenixdb.storage.engine.report;

import io.phenixdb.storage.catalog.Tier;

/**
 * The read statistics of a segment on this node. A read counts half after a day, a quarter after
 * two.
 *
 * @param rows row versions in its file
 * @param bytes size of its file
 * @param lookups reads of its rows by key or id
 * @param scans how often it was scanned; one of a part of it counts as that part, rounded up
 * @param lastLookupMillis when one of its rows was looked up last, to about ten seconds; since when
 *     none has been, where that is all that is known
 * @param lastScanMillis when any of it was scanned last, in the same way
 */
public record SegmentHeat(
    long tableId,
    long segmentId,
    Tier tier,
    long rows,
    long bytes,
    long lookups,
    long scans,
    long lastLookupMillis,
    long lastScanMillis) {

  /** When any of it was read last; never earlier than is known. */
  public long lastReadMillis() {
    return Math.max(lastLookupMillis, lastScanMillis);
  }

  /** The class of heat of its rows, on average. */
  public HeatClass heat() {
    return rows == 0 ? HeatClass.IDLE : HeatClass.of((double) lookups / rows);
  }
}
