package io.phenixdb.storage.column.batch;

/** The vectors of a block of rows, which are read one at a time. Thread-safe. */
@FunctionalInterface
public interface VectorBlock {
  /** The distance between the bytes that {@link #loadAhead} reads. */
  int LOAD_AHEAD_BYTES = 512;

  /** Copies the vector of a row, or returns false if it is NULL. */
  boolean read(int row, float[] out, int offset);

  /**
   * Reads a few bytes of a vector, so that the cache misses of several rows overlap. The caller
   * must keep the result.
   */
  default int loadAhead(int row) {
    return 0;
  }

  /** Starts reading a vector from the disk, without waiting for it. */
  default void prefetch(int row) {}
}
