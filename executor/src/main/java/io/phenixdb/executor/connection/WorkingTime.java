package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.parallel.CpuClock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The execution time of a statement, without the time that its client spends between fetches.
 * Confined to the session.
 */
final class WorkingTime {
  private final LongSupplier nanoTime;
  private long startNanos;
  private long pausedSince;
  private boolean paused;
  private @Nullable CpuClock cpuClock;
  private @Nullable Thread cpuThread;
  private long cpuSince;
  private long cpuNanos;

  /** Begins now, by a clock such as {@link System#nanoTime}. */
  WorkingTime(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
  }

  /** The reader has rows. */
  void pause() {
    if (!paused) {
      paused = true;
      pausedSince = nanoTime.getAsLong();
      endCpuInterval();
    }
  }

  /** He wants more. */
  void resume() {
    if (paused) {
      paused = false;
      startNanos += nanoTime.getAsLong() - pausedSince;
      startCpuInterval();
    }
  }

  /** Measures the CPU time too, from now on. */
  void measureCpu(CpuClock clock) {
    cpuClock = clock;
    startCpuInterval();
  }

  private void startCpuInterval() {
    if (cpuClock != null) {
      cpuThread = Thread.currentThread();
      cpuSince = cpuClock.nanos();
    }
  }

  private void endCpuInterval() {
    if (cpuClock != null && cpuSince >= 0 && Thread.currentThread().equals(cpuThread)) {
      cpuNanos += cpuClock.nanos() - cpuSince;
    } else {
      cpuClock = null;
    }
  }

  /** Ends the measurement of the CPU time and returns it; -1 if it is not known. */
  long endCpu() {
    if (!paused) {
      endCpuInterval();
    }
    return cpuClock == null ? -1 : cpuNanos;
  }

  long elapsedNanos() {
    return (paused ? pausedSince : nanoTime.getAsLong()) - startNanos;
  }
}
