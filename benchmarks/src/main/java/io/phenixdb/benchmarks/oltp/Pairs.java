package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Summary;
import java.time.Duration;

/** Times two operations in short turns with equal work, so that noise affects both alike. */
final class Pairs {
  private Pairs() {}

  /**
   * The throughput of one operation as a percentage of another's, for each round.
   *
   * @param turn about how long the two together run in a round
   */
  static Summary percentOf(Operation own, Operation reference, int rounds, Duration turn)
      throws Exception {
    int count = together(own, reference, turn);
    double[] shares = new double[rounds];
    for (int i = 0; i < rounds; i++) {
      boolean ownFirst = i % 2 == 0;
      double first = nanos(ownFirst ? own : reference, count);
      double second = nanos(ownFirst ? reference : own, count);
      shares[i] = 100 * (ownFirst ? second / first : first / second);
    }
    return Summary.of(shares);
  }

  /** Runs both equally often for some time, and returns how often. */
  static int together(Operation first, Operation second, Duration time) throws Exception {
    int count = 0;
    for (long start = System.nanoTime();
        count == 0 || System.nanoTime() - start < time.toNanos();
        count++) {
      first.run();
      second.run();
    }
    return count;
  }

  private static double nanos(Operation operation, int count) throws Exception {
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      operation.run();
    }
    return (double) (System.nanoTime() - start);
  }
}
