package io.phenixdb.storage.table.heat;

import io.phenixdb.storage.engine.report.HeatClass;
import org.jspecify.annotations.Nullable;

/**
 * The read statistics of a block.
 *
 * @param counts how often each row was looked up, as {@link ReadCount} writes it; null when none
 *     was, or reads are not counted
 * @param lastLookupMillis when a row was looked up last; since when none has been, where that is
 *     all that is known
 * @param lastScanMillis when its segment was scanned last, in the same way
 */
public record BlockHeat(byte @Nullable [] counts, long lastLookupMillis, long lastScanMillis) {

  /** The class of heat of a row. */
  public HeatClass heat(int row) {
    return ReadCount.heat(count(row));
  }

  /** How often a row was looked up, as a count in a byte. */
  public byte count(int row) {
    return counts == null ? 0 : counts[row];
  }
}
