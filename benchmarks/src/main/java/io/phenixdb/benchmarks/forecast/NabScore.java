package io.phenixdb.benchmarks.forecast;

import java.util.Arrays;
import java.util.List;

/**
 * The score of alarms under the standard profile of the Numenta Anomaly Benchmark (Lavin and Ahmad
 * 2015). The first alarm in a window earns up to 1, and an earlier one earns more. A window without
 * an alarm costs 1. A false alarm costs 0.11, or less shortly after a window. The first 15 % of the
 * rows, at most 750, do not count.
 *
 * @param raw the sum of these
 */
record NabScore(double raw, int windows, int found, int falseAlarms) {
  static final NabScore NONE = new NabScore(0, 0, 0, 0);

  private static final double FALSE_ALARM = 0.11;

  /** The rows of a window, both included. */
  record Rows(int first, int last) {}

  /**
   * The score of one series.
   *
   * @param windows in their order
   * @param alarms rows
   */
  static NabScore of(int rows, List<Rows> windows, List<Integer> alarms) {
    int learning = Math.min((int) (0.15 * rows), 750);
    double[] earned = new double[windows.size()];
    Arrays.fill(earned, -1);
    double lost = 0;
    int falseAlarms = 0;
    for (int row : alarms.stream().filter(row -> row >= learning).toList()) {
      int begun = (int) windows.stream().filter(window -> window.first <= row).count();
      Rows window = begun == 0 ? null : windows.get(begun - 1);
      if (window != null && row <= window.last) {
        double place = (row - window.last - 1.0) / (window.last - window.first + 1);
        earned[begun - 1] = Math.max(earned[begun - 1], worth(place) / worth(-1));
      } else {
        falseAlarms++;
        lost +=
            window == null
                ? -1
                : worth((double) (row - window.last) / (window.last - window.first));
      }
    }
    return new NabScore(
        Arrays.stream(earned).sum() + FALSE_ALARM * lost,
        windows.size(),
        (int) Arrays.stream(earned).filter(each -> each > 0).count(),
        falseAlarms);
  }

  /** From nearly 1 at the start of a window (-1) over 0 at its end to -1 far behind it. */
  private static double worth(double place) {
    return place > 3 ? -1 : -Math.tanh(2.5 * place);
  }

  NabScore plus(NabScore more) {
    return new NabScore(
        raw + more.raw, windows + more.windows, found + more.found, falseAlarms + more.falseAlarms);
  }

  /** 0 for no alarm at all, 100 for one at the start of each window and no other. */
  double normalized() {
    return 100 * (raw + windows) / (2.0 * windows);
  }
}
