package io.phenixdb.storage.index.vector;

/** The vectors of committed rows where their table has them. Thread-safe. */
public interface TableVectors {

  /** Whether a row is in the COLD tier: no copy of its vector is wanted elsewhere. */
  boolean isCold(long rowId);

  /**
   * Copies the vector of a row.
   *
   * @return false when the row is gone
   */
  boolean read(long rowId, float[] out, int offset);
}
