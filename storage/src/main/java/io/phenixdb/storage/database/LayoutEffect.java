package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.report.EngineMetrics.CacheUse;
import io.phenixdb.storage.engine.report.TierMove;
import org.jspecify.annotations.Nullable;

/**
 * Measures the effect of clustering a table by heat, as the change of its cache miss rate. If the
 * gain is less than half of the estimate, the threshold for the next clustering doubles. Guarded by
 * the maintenance lock.
 */
final class LayoutEffect {
  /** Reads of blocks from which on a share says something. */
  private static final long ENOUGH_READS = 1_000;

  private static final double MOST_RELUCTANCE = 64;

  private final MoveLog moves;
  private CacheUse since = new CacheUse(0, 0);
  private double missShare;
  private @Nullable TierMove last;
  private double reluctance = 1;

  /** Nothing was put together yet. */
  LayoutEffect(MoveLog moves) {
    this.moves = moves;
  }

  /** How much more than it costs a replacement has to promise. */
  double reluctance() {
    return reluctance;
  }

  private static long reads(CacheUse use) {
    return use.hits() + use.misses();
  }

  /** The share of reads since the last replacement that missed; NaN while there are too few. */
  private double missShare(CacheUse now) {
    long reads = reads(now) - reads(since);
    return reads < ENOUGH_READS ? Double.NaN : (double) (now.misses() - since.misses()) / reads;
  }

  /** Measures the effect of the last replacement so far. */
  void observe(CacheUse now) {
    double share = missShare(now);
    TierMove move = last;
    if (move != null && missShare > 0 && !Double.isNaN(share)) {
      last = moves.replace(move, before -> before.observed(1 - share / missShare));
    }
  }

  /** Rows were put together. */
  void begin(TierMove move, CacheUse now) {
    TierMove before = last;
    Double expected = before == null ? null : before.expectedSaving();
    Double observed = before == null ? null : before.observedSaving();
    if (expected != null && observed != null) {
      reluctance =
          observed < expected / 2
              ? Math.min(MOST_RELUCTANCE, 2 * reluctance)
              : Math.max(1, reluctance / 2);
    }
    double share = missShare(now);
    missShare = Double.isNaN(share) ? missShare : share;
    since = now;
    last = move;
  }
}
