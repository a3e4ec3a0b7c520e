package io.phenixdb.storage.runtime.memory;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The live heap outside the cache after a full garbage collection. It includes unaccounted memory,
 * such as the row locks of a large transaction. A JVM that is short of memory repeats such
 * collections until the cache shrinks. Thread-safe.
 */
final class HeapPressure {
  /** Collectors of the whole heap; the others leave garbage, so that what they find says little. */
  private static final Set<String> FULL =
      Set.of("G1 Old Generation", "PS MarkSweep", "MarkSweepCompact");

  /** Then what was found may be gone. */
  private static final long LASTING_NANOS = 60_000_000_000L;

  private final Collections collections;
  private final LongSupplier nanoTime;
  private long count;
  private long seenNanos;
  private long othersBytes;

  /** The full collections so far. */
  interface Collections {
    /** How many there were; asked at each commit. */
    long count();

    /** Bytes of the heap that the last one has left in use. */
    long usedBytes();
  }

  /** Those of this JVM; none where its collector makes no such difference. */
  private record OfJvm(@Nullable GarbageCollectorMXBean collector) implements Collections {
    static OfJvm find() {
      for (var each : ManagementFactory.getGarbageCollectorMXBeans()) {
        if (FULL.contains(each.getName()) && each instanceof GarbageCollectorMXBean full) {
          return new OfJvm(full);
        }
      }
      return new OfJvm(null);
    }

    @Override
    public long count() {
      return collector == null ? 0 : collector.getCollectionCount();
    }

    @Override
    public long usedBytes() {
      GcInfo info = collector == null ? null : collector.getLastGcInfo();
      long bytes = 0;
      for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
        MemoryUsage usage = info == null ? null : info.getMemoryUsageAfterGc().get(pool.getName());
        bytes += usage != null && pool.getType() == MemoryType.HEAP ? usage.getUsed() : 0;
      }
      return bytes;
    }
  }

  /** Those of a runtime that does not report them. */
  private record Unknown() implements Collections {
    @Override
    public long count() {
      return 0;
    }

    @Override
    public long usedBytes() {
      return 0;
    }
  }

  /** The pressure in this JVM. */
  HeapPressure() {
    this(JdkModules.HAS_MANAGEMENT ? OfJvm.find() : new Unknown(), System::nanoTime);
  }

  /** For tests. */
  HeapPressure(Collections collections, LongSupplier nanoTime) {
    this.collections = collections;
    this.nanoTime = nanoTime;
    this.count = collections.count();
  }

  /**
   * What others than the cache take, as far as a recent collection has shown; else 0.
   *
   * @param cacheBytes what the cache takes now
   */
  synchronized long othersBytes(long cacheBytes) {
    long counted = collections.count();
    if (counted != count) {
      count = counted;
      seenNanos = nanoTime.getAsLong();
      othersBytes = Math.max(0, collections.usedBytes() - cacheBytes);
    } else if (othersBytes > 0 && nanoTime.getAsLong() - seenNanos > LASTING_NANOS) {
      othersBytes = 0;
    }
    return othersBytes;
  }
}
