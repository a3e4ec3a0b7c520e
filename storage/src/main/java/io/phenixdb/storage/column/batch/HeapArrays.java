package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.runtime.memory.HeapLimit;

/**
 * Estimates the heap size of arrays. The garbage collector gives a large one whole regions to
 * itself: a block of 4,096 vectors may take half as much again as its numbers. Stateless.
 */
public final class HeapArrays {
  private static final int HEADER_BYTES = 16;
  private static final int REGIONS = 2_048;
  private static final long MIN_REGION_BYTES = 1L << 20;
  private static final long MAX_REGION_BYTES = 32L << 20;

  /** The size that G1 chooses by the size of the heap. */
  private static final long REGION_BYTES =
      Math.clamp(
          Long.highestOneBit(HeapLimit.JVM_BYTES / REGIONS), MIN_REGION_BYTES, MAX_REGION_BYTES);

  private HeapArrays() {}

  /** Bytes of heap for an array whose elements take this many. */
  public static long bytes(long elementBytes) {
    return bytes(elementBytes, REGION_BYTES);
  }

  static long bytes(long elementBytes, long regionBytes) {
    long size = elementBytes + HEADER_BYTES;
    return size <= regionBytes / 2 ? elementBytes : Math.ceilDiv(size, regionBytes) * regionBytes;
  }
}
