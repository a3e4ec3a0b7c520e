package io.phenixdb.benchmarks.memory;

import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;

/**
 * Memory that is in use after a garbage collection.
 *
 * @param heapBytes in the Java heap
 * @param bufferBytes in direct and mapped buffers
 */
public record UsedMemory(long heapBytes, long bufferBytes) {
  private static final int MAX_COLLECTIONS = 10;
  private static final long STABLE_BYTES = 64 << 10;

  /** Collects until two collections agree, and reads. Buffers are freed after the heap. */
  public static UsedMemory now() {
    UsedMemory before = collect();
    UsedMemory after = collect();
    for (int i = 0; i < MAX_COLLECTIONS && -after.bytesSince(before) > STABLE_BYTES; i++) {
      before = after;
      after = collect();
    }
    return after;
  }

  private static UsedMemory collect() {
    System.gc();
    long buffers =
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .mapToLong(BufferPoolMXBean::getMemoryUsed)
            .sum();
    return new UsedMemory(
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(), buffers);
  }

  /** Bytes of both kinds since an earlier reading. */
  public long bytesSince(UsedMemory earlier) {
    return heapBytes - earlier.heapBytes + bufferBytes - earlier.bufferBytes;
  }
}
