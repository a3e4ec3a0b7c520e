package io.phenixdb.executor.tuning;

import io.phenixdb.executor.workload.Counters;
import io.phenixdb.executor.workload.StatementSample;
import io.phenixdb.executor.workload.TrackedStatement;
import io.phenixdb.planner.advice.Footprint;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Joins the statement statistics with the tables and indexes of their plans. Thread-safe. */
public final class Workload {
  private static final Counters NONE = new Counters();

  private final HypotheticalPlans plans;
  private final Map<TrackedStatement, Planned> footprints =
      Collections.synchronizedMap(new WeakHashMap<>());

  private record Planned(long catalogVersion, @Nullable Footprint footprint) {}

  /**
   * The executions of a statement in some period.
   *
   * @param rowsWritten rows that it has inserted, updated or deleted
   */
  record Activity(
      TrackedStatement statement,
      StatementSample sample,
      Footprint footprint,
      long calls,
      long nanos,
      long rowsRead,
      long rowsWritten) {

    double meanNanos() {
      return (double) nanos / calls;
    }
  }

  /** A workload whose statements are planned when they are first asked for. */
  public Workload(HypotheticalPlans plans) {
    this.plans = plans;
  }

  HypotheticalPlans plans() {
    return plans;
  }

  /**
   * The queries and modifications that ran between two snapshots, the longest total time first.
   *
   * @param check throws when the caller is cancelled
   */
  List<Activity> between(
      Map<TrackedStatement, Counters> earlier,
      Map<TrackedStatement, Counters> later,
      Catalog catalog,
      Runnable check) {
    List<Activity> activities = new ArrayList<>();
    later.forEach((statement, now) -> {
      check.run();
      Counters before = earlier.getOrDefault(statement, NONE);
      StatementSample sample = statement.sample();
      if (sample != null
          && now.calls() > before.calls()
          && footprint(statement, sample, catalog) instanceof Footprint footprint) {
        activities.add(
            new Activity(
                statement,
                sample,
                footprint,
                now.calls() - before.calls(),
                now.nanos() - before.nanos(),
                rowsRead(now) - rowsRead(before),
                footprint.written() == Footprint.NO_TABLE ? 0 : now.rows() - before.rows()));
      }
    });
    activities.sort(Comparator.comparingLong(Activity::nanos).reversed());
    return activities;
  }

  /** The rows that some statements have written to a table. */
  static long rowsWritten(List<Activity> activities, long tableId) {
    return activities.stream()
        .filter(activity -> activity.footprint().written() == tableId)
        .mapToLong(Activity::rowsWritten)
        .sum();
  }

  private static long rowsRead(Counters counters) {
    return Stream.of(Tier.values()).mapToLong(counters::rowsRead).sum();
  }

  private @Nullable Footprint footprint(
      TrackedStatement statement, StatementSample sample, Catalog catalog) {
    Planned known = footprints.get(statement);
    if (known == null || known.catalogVersion() != catalog.version() || catalog.version() < 0) {
      PhysicalPlan plan = plans.plan(sample, catalog);
      known = new Planned(catalog.version(), plan == null ? null : Footprint.of(plan));
      footprints.put(statement, known);
    }
    return known.footprint();
  }
}
