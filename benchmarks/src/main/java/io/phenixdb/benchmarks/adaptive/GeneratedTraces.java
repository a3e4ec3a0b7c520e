package io.phenixdb.benchmarks.adaptive;

import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;

/**
 * Synthetic access traces: workloads that adaptive placement should improve, and ones that it must
 * not harm.
 */
final class GeneratedTraces {
  private static final int ROWS = 200_000;

  /** Relatively prime to the number of rows: spreads neighbours over the table. */
  private static final long STRIDE = 7_919;

  private static final int RUN = 64;

  private GeneratedTraces() {}

  /**
   * All of them.
   *
   * @param accesses of each trace
   */
  static List<AccessTrace> all(int accesses) {
    Random random = new Random(5);
    int[] at = new int[1];
    return List.of(
        trace("skewed", accesses, i -> spread(skewed(random), 0)),
        trace("drifting", accesses, i -> spread(skewed(random), i / (accesses / 10))),
        trace(
            "with-scans", accesses, i -> i / ROWS % 5 == 4 ? i % ROWS : spread(skewed(random), 0)),
        trace(
            "runs",
            accesses,
            i -> {
              at[0] = i % RUN == 0 ? random.nextInt(ROWS - RUN) : at[0] + 1;
              return at[0];
            }),
        trace("even", accesses, i -> random.nextInt(ROWS)));
  }

  private static int skewed(Random random) {
    return (int) (ROWS * Math.pow(random.nextDouble(), 6));
  }

  /** The position of a row in the table, which differs in each phase. */
  private static int spread(int rank, int phase) {
    return (int) ((rank * STRIDE + phase * 101_117L) % ROWS);
  }

  private static AccessTrace trace(String name, int accesses, IntUnaryOperator row) {
    int[] rows = new int[accesses];
    for (int i = 0; i < accesses; i++) {
      rows[i] = row.applyAsInt(i);
    }
    return new AccessTrace(name, ROWS, rows);
  }
}
