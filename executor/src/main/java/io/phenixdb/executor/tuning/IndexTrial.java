package io.phenixdb.executor.tuning;

import io.phenixdb.executor.workload.Counters;
import io.phenixdb.executor.workload.TrackedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of real executions with and without a new index.
 *
 * @param meanNanosBefore the mean time of each statement without the index
 * @param start the statistics when the index was ready
 */
record IndexTrial(
    IndexSelection.Proposal proposal,
    Map<TrackedStatement, Double> meanNanosBefore,
    Map<TrackedStatement, Counters> start,
    long startMillis) {

  private static final int ENOUGH_CALLS = 20;
  private static final int FEW_CALLS = 3;
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration LONGEST = Duration.ofDays(1);

  /** The gain must be this share of the time of the statements that use the index. */
  private static final double LEAST_GAIN = 0.1;

  /**
   * The time of the statements that use the index or write to its table, during the trial.
   *
   * @param withoutNanos what the same calls took on average before
   */
  record Verdict(boolean keep, double withoutNanos, double withNanos, String measured) {}

  /** The verdict on the executions since the start; null while there are too few. */
  @Nullable Verdict judge(List<Workload.Activity> since, long nowMillis) {
    long tableId = proposal.index().table().id();
    long written = Workload.rowsWritten(since, tableId);
    long calls = 0;
    double usersWithout = 0;
    double without = 0;
    double with = written * IndexSelection.upkeepNanos(proposal.index().kind());
    for (Workload.Activity activity : since) {
      Double mean = meanNanosBefore.get(activity.statement());
      boolean uses = activity.footprint().uses(tableId, proposal.name());
      if (mean != null && (uses || activity.footprint().written() == tableId)) {
        calls += uses ? activity.calls() : 0;
        usersWithout += uses ? mean * activity.calls() : 0;
        without += mean * activity.calls();
        with += activity.nanos();
      }
    }
    long elapsed = nowMillis - startMillis;
    if (calls < (elapsed < PATIENCE.toMillis() ? ENOUGH_CALLS : FEW_CALLS)
        && elapsed < LONGEST.toMillis()) {
      return null;
    }
    return new Verdict(
        calls > 0 && without - with > LEAST_GAIN * usersWithout,
        without,
        with,
        calls + " calls used the index, and " + written + " rows were written");
  }
}
