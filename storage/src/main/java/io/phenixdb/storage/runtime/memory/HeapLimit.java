package io.phenixdb.storage.runtime.memory;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * The part of the heap that all databases of the process may use together. Every memory share is
 * derived from it. Some shares are constants, so it is fixed when it is first read. Thread-safe.
 */
public final class HeapLimit {
  /** The maximum heap of the JVM. */
  public static final long JVM_BYTES = Runtime.getRuntime().maxMemory();

  private static final long MIN_BYTES = 64 << 20;

  /** 0 until it is fixed. */
  private static long bytes;

  private HeapLimit() {}

  /** The limit: the whole heap, unless {@link #require} came first. */
  public static synchronized long bytes() {
    if (bytes == 0) {
      bytes = JVM_BYTES;
    }
    return bytes;
  }

  /**
   * Fixes the limit, or checks that it has this value. More than the heap means the heap.
   *
   * @throws DatabaseException 22023 below 64 MB, 55000 if it is fixed at another value
   */
  public static synchronized void require(long wantedBytes) {
    if (wantedBytes < MIN_BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the memory limit is " + wantedBytes + " bytes; it must be at least 64MB");
    }
    long wanted = Math.min(wantedBytes, JVM_BYTES);
    if (bytes != 0 && bytes != wanted) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the databases of this process already share a memory limit of "
              + (bytes >> 20)
              + "MB; give the same memoryLimit to every connection");
    }
    bytes = wanted;
  }
}
