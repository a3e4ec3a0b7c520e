package io.phenixdb.executor.monitor.tuning;

import java.time.Duration;

/**
 * What it takes for an index to be tried.
 *
 * @param costShare an index must bring the cost of a statement below this share
 * @param savedNanos it must save more than this, after its upkeep
 * @param spacePrice the share of the workload's time that an index of all rows must save
 * @param occupation how long other trials on its table wait at most
 * @param pause the shortest time between two steps of the tuner
 * @param timePerWork the elapsed time for each unit of the tuner's work
 */
record Thresholds(
    int tableRows,
    int rowsReadPerCall,
    int calls,
    double costShare,
    double savedNanos,
    double spacePrice,
    Duration occupation,
    Duration pause,
    int timePerWork) {

  /** These limit the tuner to 4% of a core. */
  static final Thresholds USUAL =
      new Thresholds(1_000, 100, 3, 0.7, 0, 0.05, Duration.ofMinutes(1), Duration.ofSeconds(1), 25);

  /** Every statement gets the indexes that its plan would use, at once. For finding faults. */
  static final Thresholds NONE =
      new Thresholds(
          0,
          0,
          1,
          Double.POSITIVE_INFINITY,
          Double.NEGATIVE_INFINITY,
          0,
          Duration.ZERO,
          Duration.ofMillis(10),
          0);
}
