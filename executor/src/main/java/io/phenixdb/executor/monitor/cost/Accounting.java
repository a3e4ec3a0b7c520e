package io.phenixdb.executor.monitor.cost;

import io.phenixdb.executor.monitor.health.TenantRows;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.TierUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Attributes storage to the schemas and owners of tables, and CPU time and requests to the schemas
 * and roles that statements ran with. Thread-safe.
 */
public record Accounting(StorageEngine engine, StatementStatistics statements, Clock clock) {
  private static final double NANOS_PER_HOUR = 3.6e12;
  private static final double MILLIS_PER_HOUR = 3.6e6;

  /** The usage of each account, with the committed tables. */
  public Map<Account, Usage> usage() {
    Catalog catalog = engine.catalog();
    Map<Account, Usage> all = new LinkedHashMap<>();
    for (TableDefinition table : catalog.tables().values()) {
      String owner = catalog.access().owner(SecuredObject.of(SecuredObject.Kind.TABLE, table.id()));
      all.merge(account(table.name().schema(), owner), storage(table, catalog), Usage::plus);
    }
    double hours = hours();
    statements
        .snapshot()
        .forEach((statement, totals) ->
            all.merge(
                account(statement.schema(), statement.role()),
                new Usage(
                    0, 0, 0, totals.requests() / hours, totals.cpuNanos() / NANOS_PER_HOUR / hours),
                Usage::plus));
    return all;
  }

  private double hours() {
    return Math.max(1, clock.millis() - statements.resetMillis()) / MILLIS_PER_HOUR;
  }

  /**
   * What one tenant of a table is charged.
   *
   * @param tenant null for the rows without one
   */
  public record TenantShare(
      TableDefinition table, @Nullable String tenant, long rows, Usage usage) {}

  /**
   * Divides the storage of each table with a tenant column by the numbers of its tenants' rows, and
   * adds the CPU time of their statements.
   *
   * @param check throws when the caller is cancelled
   */
  public List<TenantShare> tenantShares(Runnable check) {
    List<TenantShare> shares = new ArrayList<>();
    Map<Long, Map<@Nullable String, Double>> cores = new HashMap<>();
    double nanos = hours() * NANOS_PER_HOUR;
    statements
        .tenants()
        .cpuNanos()
        .forEach((tenant, used) ->
            cores
                .computeIfAbsent(tenant.tableId(), _ -> new HashMap<>())
                .put(tenant.name(), used / nanos));
    try (Transaction transaction = engine.beginUnrecorded()) {
      Catalog catalog = transaction.catalog();
      for (TableDefinition table : catalog.tables().values()) {
        if (!table.isForeign()
            && catalog.tenantColumn(table.id()) instanceof ColumnDefinition column) {
          Map<@Nullable String, Long> counts = new LinkedHashMap<>();
          new TenantRows(transaction.read(table), column, check)
              .forEach(
                  EnumSet.allOf(Tier.class), (tenant, _) -> counts.merge(tenant, 1L, Long::sum));
          double total = counts.values().stream().mapToLong(Long::longValue).sum();
          Usage whole = storage(table, catalog);
          Map<@Nullable String, Double> busy = cores.getOrDefault(table.id(), new HashMap<>());
          counts.forEach((tenant, rows) -> {
            Usage cpu = new Usage(0, 0, 0, 0, busy.getOrDefault(tenant, 0.0));
            shares.add(new TenantShare(table, tenant, rows, whole.times(rows / total).plus(cpu)));
          });
        }
      }
    }
    return shares;
  }

  /** The rows of a table with their history and their search indexes. */
  private Usage storage(TableDefinition table, Catalog catalog) {
    Usage usage = rows(table.id()).plus(indexes(table, catalog));
    return table.versioning() instanceof SystemVersioning versioning
        ? usage.plus(rows(versioning.historyTableId()))
        : usage;
  }

  /** The temporary tables of all sessions are charged to one schema. */
  private static Account account(String schema, String role) {
    return new Account(
        schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX) ? "pg_temp" : schema,
        role.equals(AccessControl.NO_USER) ? AccessControl.FOUNDER : role);
  }

  private Usage rows(long tableId) {
    long stored = 0;
    long remote = 0;
    for (TierUsage usage : engine.tierUsage(tableId)) {
      stored += usage.bytes();
      if (engine.remoteUsage(tableId, usage.place()) instanceof RemoteUsage uploaded) {
        remote += uploaded.storedBytes();
      }
    }
    long local = Math.max(0, stored - remote);
    return engine.directory() == null
        ? new Usage(local, 0, remote, 0, 0)
        : new Usage(0, local, remote, 0, 0);
  }

  private Usage indexes(TableDefinition table, Catalog catalog) {
    long bytes =
        Stream.concat(
                catalog.vectorIndexesOf(table.id()).stream().map(VectorIndexDefinition::id),
                catalog.textIndexesOf(table.id()).stream().map(TextIndexDefinition::id))
            .mapToLong(this::memoryBytes)
            .sum();
    return new Usage(bytes, 0, 0, 0, 0);
  }

  private long memoryBytes(long indexId) {
    try {
      return engine.derivedIndex(indexId).memoryBytes();
    } catch (DatabaseException e) {
      if (e.state() != SqlState.UNDEFINED_OBJECT) {
        throw e;
      }
      return 0; // Dropped meanwhile.
    }
  }
}
