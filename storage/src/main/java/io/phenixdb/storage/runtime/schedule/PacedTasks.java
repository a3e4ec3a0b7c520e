package io.phenixdb.storage.runtime.schedule;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Paces the parallel tasks of a background step. Unlike {@link BulkWork}, it pauses only after
 * tasks that are marked with {@link #paced}, so the rest of the step may hold locks. Thread-safe.
 */
public final class PacedTasks {
  /** A longer step runs at full speed from then on, because other steps queue behind it. */
  static final long MAX_PACED_NANOS = 10_000_000_000L;

  private static final ScopedValue<PacedTasks> CURRENT = ScopedValue.newInstance();

  private final Pacer pacer;
  private final BooleanSupplier mayPause;
  private final long startNanos;
  private final long commitsAtStart;

  private PacedTasks(Pacer pacer, BooleanSupplier mayPause) {
    this.pacer = pacer;
    this.mayPause = mayPause;
    this.startNanos = pacer.now();
    this.commitsAtStart = pacer.commits();
  }

  /**
   * Runs a step whose marked tasks pause while a condition holds, once a transaction has committed.
   */
  public static void run(Pacer pacer, BooleanSupplier mayPause, Runnable step) {
    ScopedValue.where(CURRENT, new PacedTasks(pacer, mayPause)).run(step);
  }

  /** Runs tasks directly, on any thread, as a part of the calling thread's step if it has one. */
  public static Executor paced() {
    return CURRENT.isBound() ? CURRENT.get()::runAndPause : Runnable::run;
  }

  private void runAndPause(Runnable task) {
    long start = pacer.now();
    long cpuAtStart = pacer.cpuNanos();
    task.run();
    if (pacer.commits() != commitsAtStart
        && start - startNanos < MAX_PACED_NANOS
        && mayPause.getAsBoolean()) {
      pacer.pauseAfter(start, pacer.cpuNanos() - cpuAtStart);
    }
  }
}
