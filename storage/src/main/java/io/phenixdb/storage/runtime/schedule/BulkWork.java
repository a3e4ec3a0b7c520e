package io.phenixdb.storage.runtime.schedule;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Marks a thread while it reads or writes much data beside the application. Such a thread is paced
 * where it calls {@link #pace}, and syncs its files in small steps. Confined to that thread.
 */
public final class BulkWork {
  /** It works for so long between two pauses. */
  static final long SLICE_NANOS = 2_000_000;

  private static final ScopedValue<BulkWork> CURRENT = ScopedValue.newInstance();

  private final Pacer pacer;
  private final BooleanSupplier mayPause;
  private final boolean bypassesCache;
  private long commitsAtSync;
  private long sliceStart;
  private long cpuAtStart;
  private long commitsAtStart;

  private BulkWork(Pacer pacer, BooleanSupplier mayPause, boolean bypassesCache) {
    this.pacer = pacer;
    this.bypassesCache = bypassesCache;
    this.commitsAtSync = pacer.commits();
    this.mayPause = mayPause;
    startSlice();
  }

  /** Runs work during which nobody waits for the thread. */
  public static <T> T call(Pacer pacer, Supplier<T> work) {
    return ScopedValue.where(CURRENT, new BulkWork(pacer, () -> true, true)).call(work::get);
  }

  /** Runs work that pauses only while a condition holds. */
  public static void run(Pacer pacer, BooleanSupplier mayPause, Runnable work) {
    ScopedValue.where(CURRENT, new BulkWork(pacer, mayPause, true)).run(work);
  }

  /** As {@link #run}, for work on rows that the application may read from the cache. */
  public static <T> T call(
      Pacer pacer, BooleanSupplier mayPause, boolean fillsCache, Supplier<T> work) {
    return isCurrent()
        ? work.get()
        : ScopedValue.where(CURRENT, new BulkWork(pacer, mayPause, !fillsCache)).call(work::get);
  }

  /** Whether this thread must not fill the block cache. */
  public static boolean bypassesCache() {
    return isCurrent() && CURRENT.get().bypassesCache;
  }

  /** Whether this thread does such work, and a transaction has committed since it last asked. */
  public static boolean shouldSync() {
    if (!isCurrent()) {
      return false;
    }
    BulkWork work = CURRENT.get();
    long before = work.commitsAtSync;
    work.commitsAtSync = work.pacer.commits();
    return work.commitsAtSync != before;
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
        pacer.pauseAfter(sliceStart, pacer.cpuNanos() - cpuAtStart);
      }
      startSlice();
    }
  }

  private void startSlice() {
    sliceStart = pacer.now();
    cpuAtStart = pacer.cpuNanos();
    commitsAtStart = pacer.commits();
  }
}
