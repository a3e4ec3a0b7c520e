package io.phenixdb.storage.table;

import org.jspecify.annotations.Nullable;

/**
 * The locator's entry for {@link io.phenixdb.storage.delta.DeltaChunk#ROWS} consecutive row ids:
 * the location and the visibility interval of each. Unused and purged ids are never visible.
 */
interface RowPage {

  boolean visible(long rowId, long snapshot);

  /** When the row ends; 0 for a row that is not there. */
  long end(long rowId);

  /** When the row begins; {@link Long#MAX_VALUE} for a row that is not there. */
  long begin(long rowId);

  /** A lower bound of {@link #begin} that is known without reading a file. */
  default long earliestBegin(long rowId) {
    return begin(rowId);
  }

  /**
   * Ends a row; false when it had an end already or is not there. Writer only.
   *
   * @param oldest no snapshot is older than this one, now or later
   */
  boolean markEnd(long rowId, long timestamp, long oldest);

  /** The block that holds the row, or null. */
  @Nullable RowBlock block(long rowId);

  /** The row's position in {@link #block}. */
  int offset(long rowId);
}
