package io.phenixdb.storage.engine.spi;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * Committed rows where their tables have them, for derived indexes that need no copies of their
 * own. Thread-safe; a snapshot must be live while one of its methods runs.
 */
public interface StoredRows {

  /** The tier of a row version, or null when it is gone. */
  @Nullable Tier tier(long tableId, long rowId);

  /** How many rows of a table are in the COLD tier. */
  long coldRows(long tableId);

  /**
   * Copies a vector; its block is read through the cache of blocks.
   *
   * @param columnId id of a VECTOR column
   * @return false when the row is gone or has none
   */
  boolean readVector(
      long tableId, long rowId, int columnId, DataType type, float[] out, int offset);
}
