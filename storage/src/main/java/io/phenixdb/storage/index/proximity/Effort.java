package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.HeldBackQueries;

/**
 * How far the walks for one accuracy reach, and what they cost. Both are known for the widths 10
 * and 100 of a {@link Beam}, and follow a power law for others.
 *
 * @param margin the reach less one, at width 10
 * @param cost in estimates, at width 10
 * @param recall what was measured, or NaN
 */
record Effort(double margin, double wideMargin, double cost, double wideCost, double recall) {
  /** Expands no more than the width. */
  static final Effort PLAIN = new Effort(0, 0, 400, 2_000, Double.NaN);

  /** For a graph that is not measured yet: generous. */
  static final Effort ASSUMED = new Effort(0.5, 0.2, 2_000, 8_000, Double.NaN);

  float reach(int width) {
    if (margin == 0) {
      return 1;
    }
    double growth = Math.pow(wideMargin / margin, Math.log10((double) width / HeldBackQueries.K));
    // A margin that kept growing would make a wide walk visit most of the graph.
    return (float) (1 + Math.min(margin * growth, Math.max(margin, wideMargin)));
  }

  /** The width of a walk that costs this many estimates. */
  double widthFor(double estimates) {
    return HeldBackQueries.K
        * Math.pow(estimates / cost, 1 / Math.clamp(Math.log10(wideCost / cost), 0.5, 1));
  }
}
