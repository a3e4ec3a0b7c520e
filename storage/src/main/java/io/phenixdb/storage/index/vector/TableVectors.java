package io.phenixdb.storage.index.vector;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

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

  /** An object that the rows of one COLD block share, cached or not; null in another tier. */
  default @Nullable Object coldBlock(long rowId) {
    return null;
  }

  /** A number that changes when rows enter or leave the COLD tier; 0 while none is there. */
  default long coldVersion() {
    return 0;
  }

  /**
   * The same rows, with those of each COLD block together. In the order of their ids, the rows of a
   * clustered table would fetch a block again and again.
   */
  default LongStream inReadingOrder(LongStream rowIds) {
    if (access() != Access.BLOCKS) {
      return rowIds;
    }
    Map<@Nullable Object, LongStream.Builder> byBlock = new IdentityHashMap<>();
    List<LongStream.Builder> blocks = new ArrayList<>();
    rowIds.forEachOrdered(rowId ->
        byBlock
            .computeIfAbsent(
                coldBlock(rowId),
                _ -> {
                  blocks.add(LongStream.builder());
                  return blocks.getLast();
                })
            .add(rowId));
    return blocks.stream().flatMapToLong(LongStream.Builder::build);
  }

  default Access access() {
    return Access.MEMORY;
  }
}
