package io.phenixdb.benchmarks.regress;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Compares trials with the baseline.
 *
 * @param kept of each path, its time in times of the calibration loop
 * @param now the same by the best rounds of all trials
 * @param trials how many were run
 */
record Comparison(Map<String, Double> kept, Map<String, Double> now, int trials) {
  /** How much more time than is kept for it a path may take. */
  static final double TOLERANCE = 0.05;

  /** Trials in all of which a path must have lost before it is named. */
  static final int MOST_TRIALS = 3;

  /** Measures all paths once. */
  @FunctionalInterface
  interface Trial {
    BestTimes run() throws IOException;
  }

  /**
   * Runs a trial, and further ones while a path has lost in all so far: noise does not come again,
   * a loss does.
   *
   * @param progress receives the suspects
   */
  static Comparison of(Map<String, Double> kept, Trial trial, Consumer<String> progress)
      throws IOException {
    BestTimes best = trial.run();
    Comparison comparison = new Comparison(kept, best.ratios(), 1);
    while (!comparison.losses().isEmpty() && comparison.trials < MOST_TRIALS) {
      progress.accept("measuring again for " + String.join("; ", comparison.losses()));
      best = best.and(trial.run());
      comparison = new Comparison(kept, best.ratios(), comparison.trials + 1);
    }
    return comparison;
  }

  /** The paths that take more time than is tolerated. */
  List<String> losses() {
    return now.keySet().stream().filter(path -> change(path) > TOLERANCE).toList();
  }

  /** A table with a line for each path. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(String.format(Locale.ROOT, "%-24s %8s %8s %9s", "path", "kept", "now", "time"));
    now.forEach((path, ratio) -> lines.add(line(path, ratio)));
    return lines;
  }

  private String line(String path, double ratio) {
    Double before = kept.get(path);
    if (before == null) {
      return String.format(Locale.ROOT, "%-24s %8s %8.3f", path, "none", ratio);
    }
    double change = change(path);
    return String.format(
        Locale.ROOT,
        "%-24s %8.3f %8.3f %+7.1f %%%s",
        path,
        before,
        ratio,
        100 * change,
        change > TOLERANCE ? "  LOST" : "");
  }

  /** By what share the time has grown; NaN for a path that has no kept figure. */
  private double change(String path) {
    return now.getOrDefault(path, Double.NaN) / kept.getOrDefault(path, Double.NaN) - 1;
  }
}
