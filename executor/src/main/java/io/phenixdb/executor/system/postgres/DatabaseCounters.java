package io.phenixdb.executor.system.postgres;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.error.SqlState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The counters of this node's statements since the database was opened, including work that was
 * rolled back. Thread-safe.
 */
public final class DatabaseCounters {
  private static final int MIN_PRUNED_SIZE = 1_000;

  private final StorageEngine engine;
  private final MeterRegistry meters;
  private final long startMillis;
  private final Map<Long, Writes> byTable = new ConcurrentHashMap<>();
  private final Writes ofDroppedTables = new Writes();
  private int pruneAtSize = MIN_PRUNED_SIZE;

  private static final class Writes {
    private final LongAdder[] rows =
        Stream.generate(LongAdder::new).limit(Event.values().length).toArray(LongAdder[]::new);

    private volatile Analyses analyses = Analyses.NONE;

    LongAdder of(Event event) {
      return rows[event.ordinal()];
    }

    long changes() {
      return Stream.of(rows).mapToLong(LongAdder::sum).sum();
    }
  }

  /**
   * How often ANALYZE has run for a table, when it last did, and how many rows had changed by then.
   */
  record Analyses(long count, long lastMillis, long changes) {
    static final Analyses NONE = new Analyses(0, 0, 0);
  }

  /** Counters at zero. */
  public DatabaseCounters(StorageEngine engine, MeterRegistry meters, long startMillis) {
    this.startMillis = startMillis;
    this.engine = engine;
    this.meters = meters;
  }

  /** Counts rows that a statement has written. */
  public void add(long tableId, Event event, int rows) {
    Writes writes = byTable.get(tableId);
    (writes == null ? register(tableId) : writes).of(event).add(rows);
  }

  private synchronized Writes register(long tableId) {
    if (byTable.size() >= pruneAtSize) {
      byTable.forEach((id, writes) -> {
        if (engine.catalog().table(id) == null) {
          byTable.remove(id);
          for (Event event : Event.values()) {
            ofDroppedTables.of(event).add(writes.of(event).sum());
          }
        }
      });
      pruneAtSize = Math.max(MIN_PRUNED_SIZE, 2 * byTable.size());
    }
    return byTable.computeIfAbsent(tableId, _ -> new Writes());
  }

  /** Counts an ANALYZE of a table. */
  public synchronized void analyzed(long tableId, long millis) {
    Writes writes = register(tableId);
    writes.analyses = new Analyses(writes.analyses.count() + 1, millis, writes.changes());
  }

  Analyses analyses(long tableId) {
    return byTable.get(tableId) instanceof Writes writes ? writes.analyses : Analyses.NONE;
  }

  long changesSinceAnalysis(long tableId) {
    return byTable.get(tableId) instanceof Writes writes
        ? writes.changes() - writes.analyses.changes()
        : 0;
  }

  /**
   * The columns of {@code pg_stat_database} that are collected. As with track_io_timing off, the
   * times of blocks are 0.
   */
  public Map<String, Long> ofDatabase(SessionRegistry sessions, StatementStatistics statements) {
    EngineMetrics metrics = engine.metrics();
    return Map.ofEntries(
        Map.entry("numbackends", (long) sessions.size()),
        Map.entry("sessions", sessions.opened()),
        Map.entry("xact_commit", metrics.commits()),
        Map.entry("xact_rollback", metrics.rollbacks()),
        Map.entry("blks_read", metrics.cacheUse().misses()),
        Map.entry("blks_hit", metrics.cacheUse().hits()),
        Map.entry("blk_read_time", 0L),
        Map.entry("blk_write_time", 0L),
        Map.entry(
            "tup_returned",
            statements.snapshot().values().stream().mapToLong(Counters::rowsRead).sum()),
        Map.entry("tup_inserted", rows(Event.INSERT)),
        Map.entry("tup_updated", rows(Event.UPDATE)),
        Map.entry("tup_deleted", rows(Event.DELETE)),
        Map.entry("temp_files", total("phenix.spill.files")),
        Map.entry("temp_bytes", total("phenix.spill.bytes")),
        Map.entry("conflicts", 0L),
        Map.entry("deadlocks", deadlocks()),
        Map.entry("stats_reset", startMicros()));
  }

  private long total(String meter) {
    return meters.find(meter).functionCounters().stream()
        .mapToLong(each -> (long) each.count())
        .sum();
  }

  long rows(long tableId, Event event) {
    return byTable.get(tableId) instanceof Writes writes ? writes.of(event).sum() : 0;
  }

  private synchronized long rows(Event event) {
    return ofDroppedTables.of(event).sum()
        + byTable.values().stream().mapToLong(writes -> writes.of(event).sum()).sum();
  }

  private long deadlocks() {
    return meters
        .find("phenix.errors")
        .tag("sqlstate", SqlState.DEADLOCK_DETECTED.code())
        .counters()
        .stream()
        .mapToLong(counter -> (long) counter.count())
        .sum();
  }

  long startMicros() {
    return 1000 * startMillis;
  }
}
