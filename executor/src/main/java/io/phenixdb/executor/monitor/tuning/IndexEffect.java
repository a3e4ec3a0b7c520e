package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.planner.advisor.IndexCandidate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The effect of an index during a period, compared with the same calls before it existed.
 *
 * <p>An index cannot be hidden from writers, so periods are compared, and statements on other
 * tables are the control. A wrongly kept index is dropped by its running balance, but a wrongly
 * rejected one is missing for a day, so rejection needs more evidence.
 *
 * @param calls of the statements that use it, or that it was built for
 * @param readersWithoutNanos what those calls would have taken without it
 * @param writeNanos what it has added to the writes of its table
 */
record IndexEffect(
    long calls,
    long rowsWritten,
    double readersWithoutNanos,
    double readersWithNanos,
    double writeNanos) {

  /** The gain must be this share of the time of the statements that use the index. */
  private static final double LEAST_GAIN = 0.1;

  /** A slowdown of writes counts beyond this share, and beyond this many standard errors. */
  private static final double NOISE_SHARE = 0.1;

  private static final double NOISE_ERRORS = 2;
  private static final double PLAIN_FACTOR = 4;
  private static final int MIN_CONTROLS = 3;
  private static final int MIN_CONTROL_CALLS = 20;

  /**
   * Compares a period with the time before the index.
   *
   * @param target the statement that the index was built for
   * @param upkeepNanos the time that the index itself has measured in the period
   */
  static IndexEffect of(
      ExistingIndex index,
      TrackedStatement target,
      Map<TrackedStatement, Activity> before,
      List<Activity> period,
      long upkeepNanos) {
    double drift = drift(index, before, period);
    long calls = 0;
    double without = 0;
    double with = 0;
    double slowdown = 0;
    for (Activity now : period) {
      Activity old = before.get(now.statement());
      if (old != null && (index.isUsedBy(now.footprint()) || now.statement().equals(target))) {
        calls += now.calls();
        without += drift * old.counters().meanNanos() * now.calls();
        with += now.nanos();
      } else if (old != null && now.footprint().written() == index.tableId()) {
        slowdown += slowdown(old.counters(), now.counters(), drift);
      }
    }
    long written = Activity.rowsWritten(period, index.tableId());
    // The maximum, because a write that commits by itself includes a part of the upkeep.
    double writeNanos = Math.max(slowdown, upkeep(index, upkeepNanos, written));
    return new IndexEffect(calls, written, without, with, writeNanos);
  }

  /** The measured upkeep; an estimate for a vector index, which cannot tell it from its build. */
  static double upkeep(ExistingIndex index, long measuredNanos, long rowsWritten) {
    return index.kind() == IndexCandidate.Kind.VECTOR
        ? rowsWritten * index.kind().upkeepNanos()
        : measuredNanos;
  }

  private static double slowdown(Counters old, Counters now, double drift) {
    double expected = drift * old.meanNanos();
    double error =
        Math.hypot(
            old.deviationNanos() / Math.sqrt(old.calls()),
            now.deviationNanos() / Math.sqrt(now.calls()));
    double noise = Math.max(NOISE_SHARE * expected, NOISE_ERRORS * error);
    return now.calls() * Math.max(0, now.meanNanos() - expected - noise);
  }

  /**
   * How load and warm-up have changed the times of statements that the index cannot affect. It is
   * the upper quartile, because a wrong rejection costs more than a wrongly kept index.
   */
  private static double drift(
      ExistingIndex index, Map<TrackedStatement, Activity> before, List<Activity> period) {
    List<Double> ratios = new ArrayList<>();
    for (Activity now : period) {
      Activity old = before.get(now.statement());
      if (old != null
          && !now.footprint().touches(index.tableId())
          && !now.footprint().callsRoutines()
          && now.footprint().equals(old.footprint())
          && Math.min(old.calls(), now.calls()) >= MIN_CONTROL_CALLS
          && old.nanos() > 0) {
        ratios.add(now.counters().meanNanos() / old.counters().meanNanos());
      }
    }
    Collections.sort(ratios);
    return ratios.size() < MIN_CONTROLS ? 1 : ratios.get(ratios.size() * 3 / 4);
  }

  boolean helps() {
    return calls > 0 && readersWithoutNanos - withNanos() > LEAST_GAIN * readersWithoutNanos;
  }

  /** Whether the gain is too large to be noise, even in a few calls. */
  boolean isPlain() {
    return readersWithoutNanos > PLAIN_FACTOR * withNanos();
  }

  /** The time of its readers, and what it has added to writes. */
  double withNanos() {
    return readersWithNanos + writeNanos;
  }

  String description() {
    return String.format(
        Locale.ROOT,
        "it saved %.1f ms in %d calls, and cost %.1f ms for %d written rows",
        (readersWithoutNanos - readersWithNanos) / 1e6,
        calls,
        writeNanos / 1e6,
        rowsWritten);
  }
}
