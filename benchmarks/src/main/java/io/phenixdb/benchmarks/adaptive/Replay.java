package io.phenixdb.benchmarks.adaptive;

/**
 * The cost of replaying a trace.
 *
 * @param misses lookups whose block was not in memory
 * @param meanMicros CPU time of a lookup, which other programs disturb less than the clock's
 * @param p99Micros what 99 % of the lookups did not exceed
 * @param writtenBytes size of the segments that were rewritten
 * @param placementMicros CPU time that went into placing rows, for each lookup
 */
record Replay(
    long misses, double meanMicros, double p99Micros, long writtenBytes, double placementMicros) {

  /** The share of the CPU time that went into placing rows. */
  double placementShare() {
    return placementMicros / (meanMicros + placementMicros);
  }

  /** What placing rows has cost, as a share of the CPU time that lookups took less for it. */
  double costOfSaving(Replay unplaced) {
    return placementMicros / Math.max(0, unplaced.meanMicros - meanMicros);
  }
}
