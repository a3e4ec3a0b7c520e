package io.phenixdb.executor.monitor.tuning;

import io.phenixdb.executor.monitor.workload.StatementSample;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.planner.advisor.ExistingIndex;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.SegmentHeat;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Computes the rows of {@code sys.advice} from the statement statistics. Thread-safe. */
public final class Advisor {
  private static final int MIN_ROWS_WRITTEN = 1_000;
  private static final Duration UNREAD = Duration.ofDays(90);

  private final StorageEngine engine;
  private final StatementStatistics statistics;
  private final HypotheticalPlans plans;
  private final Clock clock;

  /** An advisor for one database. */
  public Advisor(
      StorageEngine engine, StatementStatistics statistics, HypotheticalPlans plans, Clock clock) {
    this.engine = engine;
    this.statistics = statistics;
    this.plans = plans;
    this.clock = clock;
  }

  /**
   * The advice for all executions since the statistics were reset.
   *
   * @param check throws when the caller is cancelled
   */
  public List<Advice> advise(Catalog catalog, Runnable check) {
    List<Activity> all = Activity.between(Map.of(), statistics.workload());
    List<Activity> targets =
        IndexSelection.targets(all, Thresholds.USUAL).limit(IndexSelection.MAX_STATEMENTS).toList();
    List<Advice> advice = new ArrayList<>();
    for (IndexSelection.Proposal proposal :
        new IndexSelection(plans, Thresholds.USUAL, catalog, "idx", check)
            .select(targets, all, (_, _) -> true)) {
      advice.add(
          Advice.ofTime(
              proposal.sql(),
              proposal.reason(),
              proposal.savedNanos(),
              proposal.index().table().name(),
              proposal.index().isSafe()));
    }
    advice.addAll(new AggregateAdvice(plans, catalog).of(all, check));
    for (TableDefinition table : catalog.tables().values()) {
      advice.addAll(unusedIndexes(table, catalog, all, check));
    }
    addTierPolicies(catalog, advice);
    return advice;
  }

  private List<Advice> unusedIndexes(
      TableDefinition table, Catalog catalog, List<Activity> all, Runnable check) {
    long written = Activity.rowsWritten(all, table.id());
    if (written < MIN_ROWS_WRITTEN) {
      return List.of();
    }
    List<ExistingIndex> unused = new ArrayList<>(ExistingIndex.of(table, catalog));
    all.forEach(activity -> unused.removeIf(index -> index.isUsedBy(activity.footprint())));
    for (Activity activity : all) {
      // An index may be newer than the last execution of a statement that would use it.
      if (!unused.isEmpty()
          && activity.footprint().read().contains(table.id())
          && activity.statement().sample() instanceof StatementSample sample
          && sample.origin().catalogVersion() != catalog.version()
          && plans.plan(sample, catalog) instanceof PhysicalPlan plan) {
        check.run();
        unused.removeIf(index -> index.isUsedBy(Footprint.of(plan)));
      }
    }
    String reason = "no tracked statement uses it, and " + written + " rows were written";
    return unused.stream()
        .map(index ->
            Advice.ofTime(
                index.dropSql(), reason, written * index.kind().upkeepNanos(), table.name(), false))
        .toList();
  }

  private void addTierPolicies(Catalog catalog, List<Advice> advice) {
    long readBefore = clock.millis() - UNREAD.toMillis();
    Map<Long, Long> unreadBytes = new LinkedHashMap<>();
    for (SegmentHeat segment : engine.heat()) {
      if (segment.tier() != Tier.COLD && segment.lastReadMillis() < readBefore) {
        unreadBytes.merge(segment.tableId(), segment.bytes(), Long::sum);
      }
    }
    catalog.tierPolicies().forEach(policy -> unreadBytes.remove(policy.tableId()));
    unreadBytes.forEach((tableId, bytes) -> {
      // The tables of histories and of learned counts have no name that a statement could use.
      if (catalog.table(tableId) instanceof TableDefinition table
          && catalog.tables().containsKey(table.name())) {
        advice.add(
            new Advice(
                "ALTER TABLE %s ADD TIER POLICY unread MOVE TO COLD AFTER INTERVAL '%s' DAY OF NO ACCESS"
                    .formatted(ObjectText.name(table.name()), UNREAD.toDays()),
                bytes + " bytes in HOT and WARM were not read for " + UNREAD.toDays() + " days",
                (double) bytes,
                "bytes",
                table.name(),
                false));
      }
    });
  }
}
