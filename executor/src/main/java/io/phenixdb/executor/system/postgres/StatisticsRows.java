package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.planner.advisor.Footprint;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.EngineMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Rows of PostgreSQL's cumulative statistics views. Statistics that are not collected are NULL. */
record StatisticsRows(
    StorageEngine engine,
    SessionRegistry sessions,
    StatementStatistics statements,
    DatabaseCounters counters,
    SchemaNames schemas,
    Sizes sizes,
    ExecutionContext context) {
  void database(CatalogRows rows) {
    EngineMetrics metrics = engine.metrics();
    addDatabase(
        rows,
        "numbackends",
        sessions.sessions().size(),
        "xact_commit",
        metrics.commits(),
        "xact_rollback",
        metrics.rollbacks(),
        "blks_read",
        metrics.cacheUse().misses(),
        "blks_hit",
        metrics.cacheUse().hits(),
        "tup_returned",
        statements.snapshot().values().stream().mapToLong(Counters::rowsRead).sum(),
        "tup_inserted",
        counters.rows(Event.INSERT),
        "tup_updated",
        counters.rows(Event.UPDATE),
        "tup_deleted",
        counters.rows(Event.DELETE),
        "conflicts",
        0,
        "deadlocks",
        counters.deadlocks(),
        "stats_reset",
        counters.startMicros());
  }

  /** Replication cancels no query. */
  void conflicts(CatalogRows rows) {
    addDatabase(
        rows,
        "confl_tablespace",
        0,
        "confl_lock",
        0,
        "confl_snapshot",
        0,
        "confl_bufferpin",
        0,
        "confl_deadlock",
        0);
  }

  void log(CatalogRows rows) {
    EngineMetrics metrics = engine.metrics();
    rows.add("wal_bytes", metrics.walBytes(), "wal_sync", metrics.walSyncs(), "wal_fpi", 0);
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
    rows.add("archived_count", 0, "failed_count", 0);
  }

  void tables(CatalogRows rows) {
    Map<Long, Long> scans = calls(footprint -> footprint.scanned().stream());
    Map<Long, Long> lookups =
        calls(footprint -> footprint.indexes().stream().map(Footprint.UsedIndex::tableId));
    for (Relation relation : rows.wanted().relations()) {
      if (relation.table() instanceof TableDefinition table && !table.isForeign()) {
        long id = table.id();
        addTable(
            rows,
            table,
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

  void tableInput(CatalogRows rows) {
    for (Relation relation : rows.wanted().relations()) {
      if (relation.table() instanceof TableDefinition table && relation.hasStorage()) {
        addTable(
            rows,
            table,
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
      addTable(rows, index.table(), "indexrelid", index.oid(), "indexrelname", index.name().name());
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

  private void addDatabase(CatalogRows rows, Object... figures) {
    String name = context.catalogName();
    rows.add(
        Stream.concat(
                Stream.of("datid", ServerRows.databaseOid(name, context), "datname", name),
                Stream.of(figures))
            .toArray());
  }

  private void addTable(CatalogRows rows, SchemaMember table, Object... figures) {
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
