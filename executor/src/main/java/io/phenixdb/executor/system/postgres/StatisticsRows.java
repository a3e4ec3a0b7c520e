package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatisticsAccess;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.SegmentInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Rows of PostgreSQL's cumulative statistics views. Statistics that are not collected are NULL. */
record StatisticsRows(
    StorageEngine engine,
    SessionRegistry sessions,
    StatementStatistics statements,
    DatabaseCounters counters,
    SchemaNames schemas,
    Sizes sizes,
    ExecutionContext context) {
  /** A row for each database. The counters of a closed one are 0. */
  void database(CatalogRows rows) {
    boolean counts = new StatisticsAccess(context).mayCountAll();
    Map<String, SessionRegistry> open = sessions.ofDatabases();
    List<String> columns =
        sessions.statistics().keySet().stream()
            .filter(column -> counts || !column.startsWith("tup_"))
            .toList();
    for (String name : context.sessions().databases()) {
      Map<String, Long> values =
          open.get(name) instanceof SessionRegistry registry ? registry.statistics() : Map.of();
      addDatabase(
          rows,
          name,
          columns.stream().flatMap(column -> Stream.of(column, values.getOrDefault(column, 0L))));
    }
  }

  /** Replication cancels no query. */
  void conflicts(CatalogRows rows) {
    for (String name : context.sessions().databases()) {
      addDatabase(
          rows,
          name,
          Stream.of("tablespace", "lock", "snapshot", "bufferpin", "deadlock")
              .flatMap(cause -> Stream.of("confl_" + cause, 0)));
    }
  }

  /** As with track_wal_io_timing off, the times are 0. */
  void log(CatalogRows rows) {
    EngineMetrics metrics = engine.metrics();
    rows.add(
        "wal_bytes",
        metrics.walBytes(),
        "wal_sync",
        metrics.walSyncs(),
        "wal_fpi",
        0,
        "wal_buffers_full",
        0,
        "wal_write_time",
        0,
        "wal_sync_time",
        0,
        "stats_reset",
        counters.startMicros());
  }

  /**
   * All checkpoints count as requested, and all their time as writing. Cached blocks are never
   * dirty.
   */
  void backgroundWriter(CatalogRows rows) {
    EngineMetrics metrics = engine.metrics();
    rows.add(
        "checkpoints_timed",
        0,
        "checkpoints_req",
        metrics.checkpoints().count(),
        "checkpoint_write_time",
        metrics.checkpoints().nanos() / 1_000_000,
        "checkpoint_sync_time",
        0,
        "stats_reset",
        counters.startMicros(),
        "buffers_alloc",
        metrics.cacheUse().misses(),
        "buffers_checkpoint",
        0,
        "buffers_clean",
        0,
        "maxwritten_clean",
        0,
        "buffers_backend",
        0,
        "buffers_backend_fsync",
        0);
  }

  /** There is no archive_command. */
  void archiver(CatalogRows rows) {
    rows.add("archived_count", 0, "failed_count", 0, "stats_reset", counters.startMicros());
  }

  /**
   * There is no vacuum and no update in place. Samples that the planner renews do not count as
   * ANALYZE.
   */
  void tables(CatalogRows rows) {
    Map<Long, Long> scans = calls(footprint -> footprint.scanned().stream());
    Map<Long, Long> deleted =
        engine.segments().stream()
            .collect(Collectors.toMap(SegmentInfo::tableId, SegmentInfo::deletedRows, Long::sum));
    Map<Long, Long> lookups =
        calls(footprint -> footprint.indexes().stream().map(Footprint.UsedIndex::tableId));
    for (Relation relation : rows.wanted().relations()) {
      if (relation.table() instanceof TableDefinition table && !table.isForeign()) {
        long id = table.id();
        DatabaseCounters.Analyses analyses =
            counters.analyses(
                sizes.objects().partition(id) instanceof PartitionTable part
                    ? part.whole().id()
                    : id);
        addTable(
            rows,
            table,
            "analyze_count",
            analyses.count(),
            "last_analyze",
            analyses.count() == 0 ? null : Long.valueOf(1000 * analyses.lastMillis()),
            "n_mod_since_analyze",
            counters.changesSinceAnalysis(id),
            "n_ins_since_vacuum",
            counters.rows(id, Event.INSERT),
            "n_dead_tup",
            relation.hasStorage()
                ? sizes.share(table, stored -> deleted.getOrDefault(stored.id(), 0L))
                : 0,
            "n_tup_hot_upd",
            0,
            "vacuum_count",
            0,
            "autovacuum_count",
            0,
            "autoanalyze_count",
            0,
            "seq_scan",
            scans.getOrDefault(id, 0L),
            "idx_scan",
            lookups.getOrDefault(id, 0L),
            "n_tup_ins",
            counters.rows(id, Event.INSERT),
            "n_tup_upd",
            counters.rows(id, Event.UPDATE),
            "n_tup_del",
            counters.rows(id, Event.DELETE),
            "n_live_tup",
            relation.kind() == Relation.PARTITIONED_TABLE ? 0 : sizes.rowCount(table));
      }
    }
  }

  /** Indexes are not read in blocks, and there are no TOAST tables. */
  void tableInput(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      if (relation.table() instanceof TableDefinition table && relation.hasStorage()) {
        addTable(
            rows,
            table,
            "idx_blks_read",
            0,
            "idx_blks_hit",
            0,
            "toast_blks_read",
            0,
            "toast_blks_hit",
            0,
            "tidx_blks_read",
            0,
            "tidx_blks_hit",
            0,
            "heap_blks_read",
            sizes.share(table, stored -> engine.cacheUse(stored.id()).misses()),
            "heap_blks_hit",
            sizes.share(table, stored -> engine.cacheUse(stored.id()).hits()));
      }
    }
  }

  void indexes(CatalogRows rows) {
    Map<Footprint.UsedIndex, Long> uses = calls(footprint -> footprint.indexes().stream());
    for (TableIndex index : leaves(rows)) {
      addTable(
          rows,
          index.table(),
          "indexrelid",
          index.oid(),
          "indexrelname",
          index.name().name(),
          "idx_scan",
          uses.getOrDefault(use(index), 0L));
    }
  }

  /** The indexes of all partitions count each use of the one that is stored. */
  private Footprint.UsedIndex use(TableIndex index) {
    TableIndex stored = sizes.objects().storedIndex(index);
    long id = stored.table().id();
    return Footprint.UsedIndex.named(
        sizes.objects().partition(id) instanceof PartitionTable partition
            ? partition.whole().id()
            : id,
        stored.name().name());
  }

  private static List<TableIndex> leaves(CatalogRows rows) {
    return rows.wanted().indexes().stream().filter(index -> !index.isPartitioned()).toList();
  }

  void indexInput(CatalogRows rows) {
    for (TableIndex index : leaves(rows)) {
      addTable(
          rows,
          index.table(),
          "indexrelid",
          index.oid(),
          "indexrelname",
          index.name().name(),
          "idx_blks_read",
          0,
          "idx_blks_hit",
          0);
    }
  }

  /** Sequences are kept in memory, so no block is read for them. */
  void sequenceInput(CatalogRows rows) {
    rows.wanted().sequences().forEach(each -> addTable(rows, each, "blks_read", 0, "blks_hit", 0));
  }

  /** The executions of the tracked statements, summed by what their plans touch. */
  private <K> Map<K, Long> calls(Function<Footprint, Stream<K>> keys) {
    Map<K, Long> calls = new HashMap<>();
    statements
        .snapshot()
        .forEach((statement, totals) ->
            Stream.ofNullable(statement.footprint())
                .flatMap(keys)
                .forEach(key -> calls.merge(key, totals.calls(), Long::sum)));
    return calls;
  }

  private void addDatabase(CatalogRows rows, String name, Stream<?> figures) {
    rows.add(
        Stream.concat(
                Stream.of("datid", ServerRows.databaseOid(name, context), "datname", name), figures)
            .toArray());
  }

  /** The figures of a table that the user may not count are NULL. Its indexes keep their names. */
  private void addTable(CatalogRows rows, SchemaMember table, @Nullable Object... figures) {
    boolean shown = !(table instanceof TableDefinition counted) || sizes.isShown(counted);
    for (int i = 0; i < figures.length && !shown; i += 2) {
      if (!String.valueOf(figures[i]).startsWith("indexrel")) {
        figures[i + 1] = null;
      }
    }
    rows.add(
        Stream.concat(
                Stream.of(
                    "relid",
                    ObjectIds.of(table.id()),
                    "schemaname",
                    schemas.shown(table.name().schema()),
                    "relname",
                    table.name().name()),
                Stream.of(figures))
            .toArray());
  }
}
