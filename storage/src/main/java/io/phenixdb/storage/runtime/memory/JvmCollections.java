package io.phenixdb.storage.runtime.memory;

import com.sun.management.GcInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The garbage collections of this JVM, as its management beans report them. */
final class JvmCollections implements GarbageCollections {
  private static final Set<String> FULL =
      Set.of("G1 Old Generation", "PS MarkSweep", "MarkSweepCompact");
  private static final Set<String> TENURED = Set.of("G1 Old Gen", "PS Old Gen", "Tenured Gen");

  private final List<MemoryPoolMXBean> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .toList();

  /** Null for a concurrent collector, and in a runtime image without the details of collections. */
  private final @Nullable GarbageCollectorMXBean full =
      ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(each -> JdkModules.HAS_MANAGEMENT && FULL.contains(each.getName()))
          .findAny()
          .orElse(null);

  /** Cleared by the next collection. Until then, the old generation need not be asked again. */
  private WeakReference<Object> sentinel = new WeakReference<>(null);

  private long tenuredBytes;

  @Override
  public long fullCount() {
    return full == null ? 0 : full.getCollectionCount();
  }

  @Override
  public long liveBytes() {
    long bytes = 0;
    if (full instanceof com.sun.management.GarbageCollectorMXBean detailed
        && detailed.getLastGcInfo() instanceof GcInfo last) {
      for (MemoryPoolMXBean pool : pools) {
        if (last.getMemoryUsageAfterGc().get(pool.getName()) instanceof MemoryUsage usage) {
          bytes += usage.getUsed();
        }
      }
    }
    return bytes;
  }

  @Override
  public long tenuredBytes() {
    if (full != null && sentinel.refersTo(null)) {
      sentinel = new WeakReference<>(new Object());
      tenuredBytes =
          pools.stream()
              .filter(pool -> TENURED.contains(pool.getName()))
              .mapToLong(pool -> pool.getUsage().getUsed())
              .sum();
    }
    return tenuredBytes;
  }

  @Override
  public void collect() {
    System.gc();
  }
}
