package io.phenixdb.executor.operator.parallel;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.jspecify.annotations.Nullable;

/**
 * The CPU time of the calling thread. Thread-safe.
 *
 * <p>Loading the management classes would delay the first statement of a process, so the clock is
 * unavailable until {@link #start} has run.
 */
public final class CpuClock {
  private volatile @Nullable ThreadMXBean threads;

  /** Makes the clock available. */
  public void start() {
    threads = ManagementFactory.getThreadMXBean();
  }

  /** Nanoseconds of CPU time; negative before the start and on a virtual thread. A system call. */
  public long nanos() {
    ThreadMXBean known = threads;
    return known == null || !known.isCurrentThreadCpuTimeSupported()
        ? -1
        : known.getCurrentThreadCpuTime();
  }
}
