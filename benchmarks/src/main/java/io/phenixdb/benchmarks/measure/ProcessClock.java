package io.phenixdb.benchmarks.measure;

import com.sun.management.OperatingSystemMXBean;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The CPU time of this process: all threads, native ones, the compiler and the collector. */
public final class ProcessClock {
  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private static final @Nullable MethodHandle CLOCK_MICROS = findClock();

  private ProcessClock() {}

  /** The JVM's own clock advances only every 10 ms on Linux, which short work does not reach. */
  @SuppressWarnings("restricted")
  private static @Nullable MethodHandle findClock() {
    if (!System.getProperty("os.name").equals("Linux")) {
      return null;
    }
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow("clock"), FunctionDescriptor.of(ValueLayout.JAVA_LONG));
  }

  /** Nanoseconds since the process started. */
  public static long cpuNanos() {
    if (CLOCK_MICROS == null) {
      return SYSTEM.getProcessCpuTime();
    }
    try {
      return TimeUnit.MICROSECONDS.toNanos((long) CLOCK_MICROS.invokeExact());
    } catch (Throwable e) {
      throw new IllegalStateException("cannot read the CPU time of the process", e);
    }
  }
}
