package io.phenixdb.storage.log.effects;

/**
 * The layout of commit timestamps: milliseconds since 1970 in the upper 44 bits, a counter in the
 * lower 20. Stateless.
 */
public final class CommitTimestamp {
  /** Bits of the counter. */
  public static final int COUNTER_BITS = 20;

  private CommitTimestamp() {}

  private static final long COUNTER = (1L << COUNTER_BITS) - 1;

  /**
   * The time of a commit, in microseconds since 1970: the counter counts as parts of a millisecond.
   * Never falls from one commit to the next.
   */
  public static long micros(long timestamp) {
    return millis(timestamp) * 1000 + ((timestamp & COUNTER) * 1000 >>> COUNTER_BITS);
  }

  /** The first timestamp of a microsecond since 1970. */
  public static long ofMicros(long micros) {
    long parts = (Math.floorMod(micros, 1000) << COUNTER_BITS) + 999;
    return (Math.floorDiv(micros, 1000) << COUNTER_BITS) + parts / 1000;
  }

  /** The time of a commit, in milliseconds since 1970. */
  public static long millis(long timestamp) {
    return timestamp >>> COUNTER_BITS;
  }
}
