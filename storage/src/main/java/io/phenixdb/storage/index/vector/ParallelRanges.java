package io.phenixdb.storage.index.vector;

import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Work on many items on the common pool, a range of them at a time. */
public final class ParallelRanges {
  private static final int RANGES = 64;
  private static final int PARALLEL_FROM = 256;

  private ParallelRanges() {}

  /** What is done with a range; has scratch objects of its own. */
  @FunctionalInterface
  public interface Range {
    void run(int start, int end);
  }

  /** Covers {@code 0 .. count - 1}: in the caller's thread where there is little to do. */
  public static void run(int count, Range range) {
    int ranges = count < PARALLEL_FROM ? 1 : RANGES;
    if (ranges == 1) {
      range.run(0, count);
      return;
    }
    // A task that ends for want of memory may find none to tell the pool, which waits for ever.
    AtomicReference<@Nullable OutOfMemoryError> noMemory = new AtomicReference<>();
    IntStream.range(0, ranges)
        .parallel()
        .forEach(i -> {
          int start = (int) ((long) count * i / ranges);
          int end = (int) ((long) count * (i + 1) / ranges);
          try {
            range.run(start, end);
          } catch (OutOfMemoryError e) {
            noMemory.set(e);
          }
        });
    OutOfMemoryError failure = noMemory.get();
    if (failure != null) {
      throw failure;
    }
  }
}
