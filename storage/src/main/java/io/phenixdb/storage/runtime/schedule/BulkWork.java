package io.phenixdb.storage.runtime.schedule;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Marks a thread while it reads or writes a whole table beside the application. Such a thread does
 * not fill the block cache, and is paced where it calls {@link #pace}. Confined to that thread.
 */
public final class BulkWork {
  /** It works for so long between two pauses. */
  static final long SLICE_NANOS = 10_000_000;

  private static final ScopedValue<BulkWork> CURRENT = ScopedValue.newInstance();

  private final Pacer pacer;
  private final BooleanSupplier mayPause;
  private long sliceStart;
  private long commitsAtStart;

  private BulkWork(Pacer pacer, BooleanSupplier mayPause) {
    this.pacer = pacer;
    this.mayPause = mayPause;
    startSlice();
  }

  /** Runs work during which nobody waits for the thread. */
  public static <T> T call(Pacer pacer, Supplier<T> work) {
    return ScopedValue.where(CURRENT, new BulkWork(pacer, () -> true)).call(work::get);
  }

  /** Runs work that pauses only while a condition holds. */
  public static void run(Pacer pacer, BooleanSupplier mayPause, Runnable work) {
    ScopedValue.where(CURRENT, new BulkWork(pacer, mayPause)).run(work);
  }

  /** Whether this thread does such work. */
  public static boolean isCurrent() {
    return CURRENT.isBound();
  }

  /** Pauses if this thread does such work and has used its share. */
  public static void pace() {
    if (isCurrent()) {
      CURRENT.get().endSliceIfDue();
    }
  }

  private void endSliceIfDue() {
    if (pacer.now() - sliceStart >= SLICE_NANOS) {
      if (pacer.commits() != commitsAtStart && mayPause.getAsBoolean()) {
        pacer.pauseAfter(sliceStart);
      }
      startSlice();
    }
  }

  private void startSlice() {
    sliceStart = pacer.now();
    commitsAtStart = pacer.commits();
  }
}
