package io.phenixdb.storage.index.hnsw;

import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.RecallEstimate;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * Finds the smallest efforts that walks need for some recalls. The targets must hold for the
 * vectors that came last alone too, so that drifting data is noticed. Confined to one thread.
 */
final class EffortCalibrator {
  /** How many vectors in order are ranked in the time that a walk ranks one, measured. */
  private static final int WALK_COST = 4;

  private final HeldBackQueries all;
  private final HeldBackQueries recent;
  private final long vectors;
  private final Walks walks;

  /** What is measured. Thread-safe. */
  interface Walks {
    /** A search of an effort; what it ranks is counted. */
    HeldBackQueries.Search of(int effort, LongAdder ranked);
  }

  /**
   * A calibrator.
   *
   * @param all drawn from everything
   * @param recent drawn from what came last
   * @param vectors that a scan ranks
   */
  EffortCalibrator(HeldBackQueries all, HeldBackQueries recent, long vectors, Walks walks) {
    this.all = all;
    this.recent = recent;
    this.vectors = vectors;
    this.walks = walks;
  }

  /**
   * Measures growing efforts, each a fifth larger than the one before, until all targets are met or
   * a scan is cheaper.
   */
  EffortCalibration measure() {
    int levels = EffortCalibration.ACCURACIES.length;
    int[] efforts = new int[levels];
    double[] recalls = new double[levels];
    Arrays.fill(efforts, EffortCalibration.SCAN);
    Arrays.fill(recalls, 1);
    int level = 0;
    for (int effort = HeldBackQueries.K; level < levels; effort += Math.max(2, effort / 5)) {
      LongAdder ranked = new LongAdder();
      RecallEstimate estimate = recall(all, effort, ranked);
      double cost = WALK_COST * ranked.doubleValue() / Math.max(1, all.count());
      if (cost > vectors) {
        break;
      }
      RecallEstimate last = recall(recent, effort, ranked);
      while (level < levels && holds(estimate, last, EffortCalibration.ACCURACIES[level])) {
        recalls[level] = estimate.mean();
        efforts[level++] = effort;
      }
    }
    return new EffortCalibration(efforts, recalls);
  }

  private static boolean holds(RecallEstimate estimate, RecallEstimate last, int accuracyPercent) {
    double target = accuracyPercent / 100.0;
    return estimate.promises(target) && last.promises(target);
  }

  private RecallEstimate recall(HeldBackQueries queries, int effort, LongAdder ranked) {
    return queries.recall(0, queries.count(), () -> walks.of(effort, ranked));
  }
}
