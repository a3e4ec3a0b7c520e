package io.phenixdb.storage.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs kernels on made-up rows until they are compiled. The rows take every branch: one that the
 * compiler has not seen taken would send the kernel back to the interpreter. Confined to one
 * thread.
 */
final class KernelExercise {
  private static final int ROWS = 16 * Long.SIZE;

  /** So many calls are timed together. */
  private static final int CALLS = 24;

  /** The optimizing compiler is asked after fewer; a JVM that has none never gets quicker. */
  private static final int MOST_ROUNDS = 200;

  /** After each round the compiler is given this much more time than after the one before. */
  private static final long PAUSE_NANOS = 4_000_000;

  /** Compiled kernels are quicker than plain loops, the others slower by far more than this. */
  private static final int SLOWER_AT_MOST = 2;

  private final long[] left = new long[ROWS];
  private final long[] right = new long[ROWS];
  private final long[] out = new long[ROWS];
  private final long[][] masks = new long[4][ROWS / Long.SIZE];

  private KernelExercise() {
    SplittableRandom random = new SplittableRandom(1);
    Arrays.setAll(left, row -> random.nextInt(8));
    Arrays.setAll(right, row -> random.nextInt(8));
    Arrays.fill(masks[0], -1);
    Arrays.setAll(masks[1], word -> random.nextLong());
    Arrays.setAll(masks[2], word -> word % 5 == 0 ? 0 : word % 5 == 1 ? -1 : random.nextLong());
    Arrays.setAll(masks[3], word -> word % 2 == 0 ? 0 : 1L << word);
  }

  /** One kernel on some rows. */
  private interface Call {
    void run(LongKernels kernels, int size, boolean wanted, long[] mask);
  }

  /** The kernels once they are quick, or plain loops in a JVM in which they do not get so. */
  static LongKernels compiled(LongKernels kernels) {
    boolean quick = kernels == ScalarLongKernels.INSTANCE || new KernelExercise().run(kernels);
    return quick ? kernels : ScalarLongKernels.INSTANCE;
  }

  private boolean run(LongKernels kernels) {
    List<Call> slow = new ArrayList<>();
    slow.add((of, size, wanted, mask) -> of.between(left, size, 1, 6, mask));
    slow.add((of, size, wanted, mask) -> of.except(left, size, 1, mask));
    slow.add((of, size, wanted, mask) -> of.less(left, right, size, wanted, mask));
    slow.add((of, size, wanted, mask) -> of.equal(left, right, size, wanted, mask));
    slow.add((of, size, wanted, mask) -> of.sum(left, size, mask, out));
    slow.add((of, size, wanted, mask) -> of.compress(left, size, mask, out));
    for (int round = 0; round < MOST_ROUNDS && !slow.isEmpty(); round++) {
      slow.removeIf(
          call -> nanos(call, kernels) < SLOWER_AT_MOST * nanos(call, ScalarLongKernels.INSTANCE));
      LockSupport.parkNanos(round * PAUSE_NANOS);
    }
    return slow.isEmpty();
  }

  private long nanos(Call call, LongKernels kernels) {
    long start = System.nanoTime();
    for (int i = 0; i < CALLS; i++) {
      int size = i % 3 == 0 ? ROWS - 5 : ROWS;
      long[] mask = masks[i % masks.length].clone();
      mask[mask.length - 1] &= -1L >>> ROWS - size;
      call.run(kernels, size, i % 5 < 2, mask);
    }
    return System.nanoTime() - start;
  }
}
