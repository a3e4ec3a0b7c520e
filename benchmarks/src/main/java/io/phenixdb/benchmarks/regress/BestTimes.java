package io.phenixdb.benchmarks.regress;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The minimum CPU time of a round on each path. Noise only adds time, so the minimum is
 * reproducible.
 *
 * @param nanos by the names of the paths, in their order, and of {@link #CALIBRATION}
 */
record BestTimes(Map<String, Long> nanos) {
  static final String CALIBRATION = "calibration";

  /** The best of both for each path. */
  BestTimes and(BestTimes other) {
    Map<String, Long> best = new LinkedHashMap<>(nanos);
    other.nanos.forEach((path, time) -> best.merge(path, time, Math::min));
    return new BestTimes(best);
  }

  /** Of each path its time in times of the calibration loop. */
  Map<String, Double> ratios() {
    double calibration = Objects.requireNonNull(nanos.get(CALIBRATION));
    Map<String, Double> ratios = new LinkedHashMap<>();
    nanos.forEach((path, time) -> ratios.put(path, time / calibration));
    ratios.remove(CALIBRATION);
    return ratios;
  }
}
