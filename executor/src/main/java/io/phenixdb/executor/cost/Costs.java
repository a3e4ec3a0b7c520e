package io.phenixdb.executor.cost;

import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.executor.workload.StatementStatistics;
import io.phenixdb.planner.access.AccessCheck;
import io.phenixdb.storage.access.AccessControl;
import io.phenixdb.storage.access.SecuredObject;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.report.RemoteUsage;
import io.phenixdb.storage.report.TierUsage;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Attributes storage to the schemas and owners of tables, and CPU time and requests to the schemas
 * and roles that statements ran with. Thread-safe.
 */
public final class Costs {
  private static final double HOURS_PER_MONTH = 730;
  private static final double BYTES_PER_GIB = 1 << 30;
  private static final double NANOS_PER_HOUR = 3.6e12;
  private static final double MILLIS_PER_HOUR = 3.6e6;

  private final StorageEngine engine;
  private final StatementStatistics statements;
  private final Clock clock;
  private final Price memory;
  private final Price disk;
  private final Price requests;
  private final Price cpu;

  /** Who is charged. */
  public record Account(String schema, String role) {}

  /**
   * What an account stores now, and what it has used on average since the statistics were reset.
   *
   * @param cores CPU time per elapsed time
   */
  public record Usage(
      long memoryBytes, long diskBytes, long objectBytes, double requestsPerHour, double cores) {
    Usage plus(Usage other) {
      return new Usage(
          memoryBytes + other.memoryBytes,
          diskBytes + other.diskBytes,
          objectBytes + other.objectBytes,
          requestsPerHour + other.requestsPerHour,
          cores + other.cores);
    }
  }

  /** Adds the prices to the settings. */
  public Costs(
      StorageEngine engine, StatementStatistics statements, SystemSettings settings, Clock clock) {
    this.engine = engine;
    this.statements = statements;
    this.clock = clock;
    this.memory = new Price(settings, "memory_price_per_gib", "Monthly price of a GiB of memory.");
    this.disk = new Price(settings, "disk_price_per_gib", "Monthly price of a GiB on local disks.");
    this.requests =
        new Price(
            settings, "request_price_per_million", "Price of a million object store requests.");
    this.cpu = new Price(settings, "cpu_price_per_hour", "Price of an hour of CPU time.");
  }

  /** The usage of each account. */
  public Map<Account, Usage> usage(Catalog catalog) {
    Map<Account, Usage> all = new LinkedHashMap<>();
    for (TableDefinition table : catalog.tables().values()) {
      String owner = catalog.access().owner(SecuredObject.of(SecuredObject.Kind.TABLE, table.id()));
      all.merge(account(table.name().schema(), owner), storage(table, catalog), Usage::plus);
    }
    double hours = Math.max(1, clock.millis() - statements.resetMillis()) / MILLIS_PER_HOUR;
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

  /** The cost of an hour at the current prices. */
  public double hourly(Usage usage) {
    double objectPrice = engine.settings().current().remote().pricePerGib().doubleValue();
    double monthly =
        usage.memoryBytes() * memory.value()
            + usage.diskBytes() * disk.value()
            + usage.objectBytes() * objectPrice;
    return monthly / BYTES_PER_GIB / HOURS_PER_MONTH
        + usage.requestsPerHour() / 1e6 * requests.value()
        + usage.cores() * cpu.value();
  }

  private static Account account(String schema, String role) {
    return new Account(schema, role.equals(AccessControl.NO_USER) ? AccessCheck.FOUNDER : role);
  }

  private Usage storage(TableDefinition table, Catalog catalog) {
    long stored = 0;
    long remote = 0;
    for (TierUsage usage : engine.tierUsage(table.id())) {
      stored += usage.bytes();
      if (engine.remoteUsage(table.id(), usage.place()) instanceof RemoteUsage uploaded) {
        remote += uploaded.storedBytes();
      }
    }
    long indexes =
        Stream.concat(
                catalog.vectorIndexesOf(table.id()).stream().map(VectorIndexDefinition::id),
                catalog.textIndexesOf(table.id()).stream().map(TextIndexDefinition::id))
            .mapToLong(id -> engine.derivedIndex(id).memoryBytes())
            .sum();
    long local = Math.max(0, stored - remote);
    return engine.directory() == null
        ? new Usage(indexes + local, 0, remote, 0, 0)
        : new Usage(indexes, local, remote, 0, 0);
  }
}
