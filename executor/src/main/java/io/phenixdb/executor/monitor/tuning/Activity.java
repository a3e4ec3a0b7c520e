package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.planner.advisor.Footprint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The executions of a query or modification in some period.
 *
 * @param footprint of the plans that it ran with last
 */
record Activity(TrackedStatement statement, Footprint footprint, Counters counters) {
  private static final Counters NONE = new Counters();

  /** What ran between two snapshots of the statistics, the longest total time first. */
  static List<Activity> between(
      Map<TrackedStatement, Counters> earlier, Map<TrackedStatement, Counters> later) {
    List<Activity> activities = new ArrayList<>();
    later.forEach((statement, now) -> {
      Counters before = earlier.getOrDefault(statement, NONE);
      if (now.calls() > before.calls() && statement.footprint() instanceof Footprint footprint) {
        activities.add(new Activity(statement, footprint, now.since(before)));
      }
    });
    activities.sort(Comparator.comparingLong(Activity::nanos).reversed());
    return activities;
  }

  /** The rows that some statements have inserted, updated or deleted in a table. */
  static long rowsWritten(List<Activity> activities, long tableId) {
    return activities.stream()
        .filter(activity -> activity.footprint.written() == tableId)
        .mapToLong(activity -> activity.counters.rows())
        .sum();
  }

  long calls() {
    return counters.calls();
  }

  long nanos() {
    return counters.nanos();
  }

  long rowsReadPerCall() {
    return counters.rowsRead() / calls();
  }

  /** The statement with its figures, for a reason. */
  String description() {
    return statement.text()
        + " ("
        + calls()
        + " calls, "
        + rowsReadPerCall()
        + " rows read per call)";
  }
}
