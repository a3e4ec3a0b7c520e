package io.phenixdb.benchmarks.measure;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The CPU time of this process and some others in nanoseconds, on 64-bit Linux. A process that has
 * ended keeps its last time. Confined to one thread.
 */
public final class ProcessesClock implements LongSupplier {
  private static final MethodHandle CLOCK_GETTIME = findClock();

  private final long[] pids;
  private final long[] nanos;
  private final MemorySegment timespec = Arena.ofAuto().allocate(ValueLayout.JAVA_LONG, 2);

  /** A clock for this process and those with the given ids. */
  public ProcessesClock(long[] pids) {
    this.pids = pids.clone();
    this.nanos = new long[pids.length];
  }

  @SuppressWarnings("restricted")
  private static MethodHandle findClock() {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow("clock_gettime"),
        FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
  }

  @Override
  public long getAsLong() {
    for (int i = 0; i < pids.length; i++) {
      if (read(pids[i])) {
        nanos[i] =
            TimeUnit.SECONDS.toNanos(timespec.getAtIndex(ValueLayout.JAVA_LONG, 0))
                + timespec.getAtIndex(ValueLayout.JAVA_LONG, 1);
      }
    }
    return ProcessClock.cpuNanos() + Arrays.stream(nanos).sum();
  }

  /** The number of the clock is the one that {@code clock_getcpuclockid} gives. */
  private boolean read(long pid) {
    try {
      return (int) CLOCK_GETTIME.invokeExact((int) ((~pid << 3) | 2), timespec) == 0;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot read the CPU time of process " + pid, e);
    }
  }
}
