package io.phenixdb.storage.index.vector;

/** Reads the vectors of an index by row id. Thread-safe. */
public interface TableVectors {
  /** What it costs to read a single vector. */
  enum Access {
    /** Some cache misses. */
    MEMORY,
    /** Often a disk read, because the table is too large for the page cache. */
    DISK,
    /** For some rows, reading and decoding a whole block. */
    BLOCKS
  }

  /** Copies the vector of a row, or returns false if the row is gone or has none. */
  boolean read(long rowId, float[] out, int offset);

  /**
   * Copies the vectors of up to 64 rows, one after the other. The waits for them overlap.
   *
   * @return a bit for each row that has a vector
   */
  default long read(long[] rowIds, int from, int count, int dimension, float[] out) {
    long found = 0;
    for (int i = 0; i < count; i++) {
      found |= read(rowIds[from + i], out, i * dimension) ? 1L << i : 0;
    }
    return found;
  }

  /** Starts reading a vector from the disk, without waiting for it. */
  default void prefetch(long rowId) {}

  /** Whether reading a row would fetch a block from the COLD tier. */
  default boolean needsFetch(long rowId) {
    return false;
  }

  default Access access() {
    return Access.MEMORY;
  }
}
