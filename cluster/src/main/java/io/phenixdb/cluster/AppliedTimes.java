package io.phenixdb.cluster;

import java.util.concurrent.TimeUnit;

/**
 * The times at which this replica applied log entries, as a few hundred samples. When there are too
 * many, it drops every second one and samples less often. Thread-safe.
 */
final class AppliedTimes {
  private static final int MOST = 512;

  /** The last entry of each span of time, and when the span began. */
  private final long[] indexes = new long[MOST];

  private final long[] nanos = new long[MOST];
  private int count;
  private long spanNanos = 20_000_000;

  /** An entry was applied now; entries come in their order. */
  void applied(long index) {
    applied(index, System.nanoTime());
  }

  synchronized void applied(long index, long now) {
    if (count > 0 && now - nanos[count - 1] < spanNanos) {
      indexes[count - 1] = index;
      return;
    }
    if (count == MOST) {
      for (int i = 0; i < MOST / 2; i++) {
        indexes[i] = indexes[2 * i + 1];
        nanos[i] = nanos[2 * i];
      }
      count = MOST / 2;
      spanNanos *= 2;
    }
    indexes[count] = index;
    nanos[count] = now;
    count++;
  }

  /** For how many milliseconds there have been entries here that follow one; 0 for the last. */
  long lagMillis(long index) {
    return lagMillis(index, System.nanoTime());
  }

  synchronized long lagMillis(long index, long now) {
    for (int i = 0; i < count; i++) {
      if (indexes[i] > index) {
        return TimeUnit.NANOSECONDS.toMillis(now - nanos[i]);
      }
    }
    return 0;
  }
}
