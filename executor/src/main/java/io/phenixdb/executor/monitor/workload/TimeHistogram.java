package io.phenixdb.executor.monitor.workload;

import java.util.concurrent.atomic.AtomicLongArray;

/** Execution times in four buckets per power of two, up to about an hour. Thread-safe. */
final class TimeHistogram {
  private static final int SUB_BITS = 2;
  private static final int SUB_BUCKETS = 1 << SUB_BITS;
  private static final int MAX_EXPONENT = 41;

  private final AtomicLongArray counts = new AtomicLongArray((MAX_EXPONENT + 1) * SUB_BUCKETS);

  void add(long nanos, long weight) {
    long time = Math.clamp(nanos, SUB_BUCKETS, (2L << MAX_EXPONENT) - 1);
    int exponent = Long.SIZE - 1 - Long.numberOfLeadingZeros(time);
    int sub = (int) (time >> (exponent - SUB_BITS)) & (SUB_BUCKETS - 1);
    counts.addAndGet(exponent * SUB_BUCKETS + sub, weight);
  }

  /** The middle of the bucket that holds a percentile. */
  double nanos(double share) {
    long total = 0;
    for (int i = 0; i < counts.length(); i++) {
      total += counts.get(i);
    }
    int bucket = 0;
    for (long seen = counts.get(0); seen < share * total; seen += counts.get(bucket)) {
      bucket++;
    }
    return Math.scalb(1 + (bucket % SUB_BUCKETS + 0.5) / SUB_BUCKETS, bucket / SUB_BUCKETS);
  }
}
