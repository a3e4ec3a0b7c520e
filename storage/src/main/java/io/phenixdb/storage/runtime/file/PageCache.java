package io.phenixdb.storage.runtime.file;

import com.sun.management.OperatingSystemMXBean;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import io.phenixdb.storage.runtime.memory.JdkModules;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The operating system's cache of mapped files. Thread-safe. */
public final class PageCache {
  private static final int MADV_WILLNEED = 3;
  private static final int PAGE_BYTES = 4096;

  private PageCache() {}

  /** Initialized on first use, which takes some milliseconds. */
  private static final class Size {
    static final long BYTES =
        JdkModules.HAS_MANAGEMENT
                && ManagementFactory.getOperatingSystemMXBean()
                    instanceof OperatingSystemMXBean system
            ? system.getTotalMemorySize()
            : 0;
  }

  private static final class Advice {
    static final @Nullable MethodHandle MADVISE = find();

    @SuppressWarnings("restricted")
    private static @Nullable MethodHandle find() {
      if (!System.getProperty("os.name").equals("Linux")
          || !PageCache.class.getModule().isNativeAccessEnabled()) {
        return null;
      }
      Linker linker = Linker.nativeLinker();
      return linker.downcallHandle(
          linker.defaultLookup().findOrThrow("madvise"),
          FunctionDescriptor.ofVoid(
              ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
    }
  }

  /**
   * Whether this many bytes fit in the memory that the machine or container has beside the heap.
   * That is taken to be at least half as large as the heap.
   */
  public static boolean holds(long bytes) {
    long heapBytes = HeapLimit.JVM_BYTES;
    return bytes <= heapBytes / 2 || bytes <= Size.BYTES - heapBytes;
  }

  /**
   * Starts reading a range of a mapped file, on Linux. A page fault would wait for the disk, and
   * would also read the pages around it.
   */
  public static void prefetch(ByteBuffer mapped, int from, int to) {
    if (Advice.MADVISE == null) {
      return;
    }
    long address = MemorySegment.ofBuffer(mapped).address();
    long start = (address + from) & -PAGE_BYTES;
    try {
      Advice.MADVISE.invokeExact(start, address + to - start, MADV_WILLNEED);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
