package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Off-heap memory that is freed once it is unreachable, and that {@code -XX:MaxDirectMemorySize}
 * does not limit. That flag defaults to the size of the heap and bounds {@link Arena#ofAuto}, while
 * an encrypted database keeps here what a plain one maps from files.
 *
 * <p>The garbage collector does not feel this memory. So a collection is requested whenever it has
 * grown by half, and by at least the size of the heap. The counters are static because the
 * collector serves the whole process. Thread-safe.
 */
final class NativeMemory {
  /** Smaller pieces are not worth an arena of their own. */
  private static final long MIN_BYTES = 1 << 15;

  private static final long MIN_GROWTH_BYTES = HeapLimit.bytes();

  private static long heldBytes;

  /** The least that was held since the last requested collection. */
  private static long lowestBytes;

  private NativeMemory() {}

  /**
   * Zeroed memory.
   *
   * @throws OutOfMemoryError when the operating system has none
   */
  @SuppressWarnings("restricted")
  static MemorySegment allocate(long bytes, long alignmentBytes) {
    if (bytes < MIN_BYTES || !NativeMemory.class.getModule().isNativeAccessEnabled()) {
      return Arena.ofAuto().allocate(bytes, alignmentBytes);
    }
    if (isCollectionDue(bytes)) {
      System.gc();
    }
    Arena owner = Arena.ofShared();
    MemorySegment memory = owner.allocate(bytes, alignmentBytes);
    count(bytes);
    return memory.reinterpret(
        Arena.ofAuto(),
        unreachable -> {
          owner.close();
          count(-bytes);
        });
  }

  private static synchronized boolean isCollectionDue(long bytes) {
    boolean due = heldBytes + bytes - lowestBytes > Math.max(MIN_GROWTH_BYTES, lowestBytes / 2);
    if (due) {
      lowestBytes = heldBytes + bytes;
    }
    return due;
  }

  /** What is allocated and not yet freed. */
  static synchronized long heldBytes() {
    return heldBytes;
  }

  private static synchronized void count(long bytes) {
    heldBytes += bytes;
    lowestBytes = Math.min(lowestBytes, heldBytes);
  }
}
