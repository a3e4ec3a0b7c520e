package io.phenixdb.storage.kernel;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Plain loops at first, the Vector API once it is compiled. Until the optimizing compiler has seen
 * it, code over that API is a hundred times slower than a plain loop, which would cost the first
 * queries of a process seconds. After enough rows, another thread therefore warms it up on
 * synthetic rows, and it is used from then on. Both give the same results. Thread-safe.
 *
 * <p>Vector distances have no such start, because scalar loops round differently and an answer
 * would depend on the age of the process.
 */
final class WarmingLongKernels implements LongKernels {
  /** The one of this process: what is compiled is so for all its databases. */
  static final LongKernels OF_PROCESS =
      new WarmingLongKernels(
          1 << 24,
          () -> KernelExercise.compiled(KernelChoice.longs()),
          work -> Thread.ofPlatform().daemon().name("phenix kernels").start(work));

  /** Short batches gain too little to justify the seconds that the compiler needs. */
  private static final int MIN_COUNTED_ROWS = 512;

  private final AtomicLong rowsLeft;
  private final Supplier<LongKernels> warm;
  private final Executor background;
  private volatile @Nullable LongKernels ready;

  /**
   * Kernels that begin with plain loops.
   *
   * @param rows after how many rows others are asked for
   * @param warm gives those, when they are ready; called at most once
   */
  WarmingLongKernels(long rows, Supplier<LongKernels> warm, Executor background) {
    this.rowsLeft = new AtomicLong(rows);
    this.warm = warm;
    this.background = background;
  }

  private LongKernels of(int rows) {
    LongKernels kernels = ready;
    if (kernels != null) {
      return kernels;
    }
    if (rows < MIN_COUNTED_ROWS) {
      return ScalarLongKernels.INSTANCE;
    }
    long before = rowsLeft.getAndAdd(-rows);
    if (before > 0 && before <= rows) {
      background.execute(() -> ready = warm.get());
    }
    return ScalarLongKernels.INSTANCE;
  }

  @Override
  public int between(long[] values, int size, long from, long to, long[] mask) {
    return of(size).between(values, size, from, to, mask);
  }

  @Override
  public int except(long[] values, int size, long value, long[] mask) {
    return of(size).except(values, size, value, mask);
  }

  @Override
  public int less(long[] left, long[] right, int size, boolean wanted, long[] mask) {
    return of(size).less(left, right, size, wanted, mask);
  }

  @Override
  public int equal(long[] left, long[] right, int size, boolean wanted, long[] mask) {
    return of(size).equal(left, right, size, wanted, mask);
  }

  @Override
  public void sum(long[] values, int size, long[] mask, long[] halves) {
    of(size).sum(values, size, mask, halves);
  }

  @Override
  public void compress(long[] values, int size, long[] mask, long[] out) {
    of(size).compress(values, size, mask, out);
  }
}
