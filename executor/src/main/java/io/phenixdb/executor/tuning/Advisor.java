package io.phenixdb.executor.tuning;

import io.phenixdb.executor.workload.StatementStatistics;
import io.phenixdb.planner.advice.IndexCandidate;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.report.SegmentHeat;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Computes the rows of {@code sys.advice} from the statement statistics. Thread-safe. */
public final class Advisor {
  private static final double NANOS_PER_MILLI = 1e6;
  private static final int MIN_ROWS_WRITTEN = 1_000;
  private static final Duration UNREAD = Duration.ofDays(90);

  private final StorageEngine engine;
  private final StatementStatistics statistics;
  private final Workload workload;
  private final Clock clock;

  /**
   * A statement that is worth running.
   *
   * @param unit of the saving: {@code ms} or {@code bytes}
   * @param automatic whether {@code auto_tune} would try it
   */
  public record Advice(
      String statement,
      String reason,
      double expectedSaving,
      String unit,
      QualifiedName table,
      boolean automatic) {}

  /** An advisor for one database. */
  public Advisor(
      StorageEngine engine, StatementStatistics statistics, Workload workload, Clock clock) {
    this.engine = engine;
    this.statistics = statistics;
    this.workload = workload;
    this.clock = clock;
  }

  /**
   * The advice for all executions since the statistics were reset.
   *
   * @param check throws when the caller is cancelled
   */
  public List<Advice> advise(Catalog catalog, Runnable check) {
    List<Workload.Activity> all = workload.between(Map.of(), statistics.snapshot(), catalog, check);
    List<Advice> advice = new ArrayList<>();
    for (IndexSelection.Proposal proposal :
        new IndexSelection(workload.plans(), catalog, check).select(all, index -> true)) {
      advice.add(
          new Advice(
              proposal.sql(),
              proposal.reason(),
              proposal.savedNanos() / NANOS_PER_MILLI,
              "ms",
              proposal.index().table().name(),
              proposal.index().isSafe()));
    }
    catalog.tables().values().forEach(table -> addUnusedIndexes(table, catalog, all, advice));
    addTierPolicies(catalog, advice);
    return advice;
  }

  private static void addUnusedIndexes(
      TableDefinition table, Catalog catalog, List<Workload.Activity> all, List<Advice> advice) {
    long written = Workload.rowsWritten(all, table.id());
    if (written < MIN_ROWS_WRITTEN) {
      return;
    }
    for (IndexDefinition index : catalog.indexesOf(table.id())) {
      boolean needed = index.unique() || index.constraint() != null || index.traits().unbuilt();
      if (!needed
          && all.stream().noneMatch(one -> one.footprint().uses(table.id(), index.name().name()))) {
        advice.add(
            new Advice(
                "DROP INDEX " + ObjectText.name(index.name()),
                "no statement in pg_stat_statements uses it, and " + written + " rows were written",
                written * IndexSelection.upkeepNanos(IndexCandidate.Kind.ORDERED) / NANOS_PER_MILLI,
                "ms",
                table.name(),
                false));
      }
    }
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
      if (catalog.table(tableId) instanceof TableDefinition table) {
        advice.add(
            new Advice(
                "ALTER TABLE %s ADD TIER POLICY unread MOVE TO COLD AFTER INTERVAL '%d' DAY OF NO ACCESS"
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
