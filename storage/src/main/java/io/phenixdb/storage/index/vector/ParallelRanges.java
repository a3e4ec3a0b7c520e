package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.runtime.schedule.ParallelParts;

/** Work on many items on all cores, a range of them at a time. */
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
    ParallelParts.forEach(
        ranges,
        i -> range.run((int) ((long) count * i / ranges), (int) ((long) count * (i + 1) / ranges)));
  }
}
