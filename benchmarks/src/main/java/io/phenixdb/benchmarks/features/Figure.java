package io.phenixdb.benchmarks.features;

import org.jspecify.annotations.Nullable;

/**
 * The times of one feature.
 *
 * @param peer null if the feature was timed alone
 */
record Figure(Group group, String name, Times own, @Nullable Times peer) {
  /** The goal: the time grows at most so many times as fast as the peer's, or as the size. */
  static final double MAX_GROWTH = 2;

  /** The times of one system at the two sizes. */
  record Times(double smallMicros, double largeMicros) {
    double growth() {
      return largeMicros / smallMicros;
    }
  }

  /** The geometric mean of the ratios to the peer's time at both sizes; NaN without a peer. */
  double meanRatio() {
    return peer == null
        ? Double.NaN
        : Math.sqrt(own.smallMicros / peer.smallMicros * own.largeMicros / peer.largeMicros);
  }

  /** The greater of the ratios to the peer's time; NaN without a peer. */
  double worstRatio() {
    return peer == null
        ? Double.NaN
        : Math.max(own.smallMicros / peer.smallMicros, own.largeMicros / peer.largeMicros);
  }

  /** The growth between the sizes, as a multiple of the peer's or else of linear growth. */
  double growth() {
    return own.growth() / (peer == null ? Contest.SIZE_FACTOR : peer.growth());
  }

  boolean isSlow() {
    return worstRatio() > group.maxRatio;
  }

  boolean growsFast() {
    return growth() > MAX_GROWTH;
  }
}
