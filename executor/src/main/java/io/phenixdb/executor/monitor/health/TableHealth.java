package io.phenixdb.executor.monitor.health;

import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.report.ClusteringAdvice;
import io.phenixdb.storage.engine.report.ColumnProfile;
import io.phenixdb.storage.engine.report.UnreadData;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state of a table's segments.
 *
 * @param columns the profile of each column in each segment
 * @param unread the data that was not read for 90 days
 * @param clustering null unless clustering would help the recent scans
 */
public record TableHealth(
    TableDefinition table,
    List<ColumnProfile> columns,
    UnreadData unread,
    @Nullable ClusteringAdvice clustering) {

  private static final Duration UNREAD = Duration.ofDays(90);

  /**
   * Examines a table.
   *
   * @param check throws when the caller is cancelled
   */
  public static TableHealth of(
      StorageEngine engine, TableDefinition table, long nowMillis, Runnable check) {
    List<TableStorage> storages = engine.storageOf(table.id());
    return new TableHealth(
        table,
        storages.stream().flatMap(storage -> storage.profile(check).stream()).toList(),
        storages.stream()
            .map(storage -> storage.unreadSince(nowMillis - UNREAD.toMillis()))
            .reduce(UnreadData.NONE, UnreadData::plus),
        storages.stream()
            .map(TableStorage::clusteringAdvice)
            .filter(Objects::nonNull)
            .max(Comparator.comparingDouble(ClusteringAdvice::saving))
            .orElse(null));
  }

  /** The bytes of all values in segments. */
  public long bytes() {
    return columns.stream().mapToLong(ColumnProfile::bytes).sum();
  }

  /** The decoded size of some columns divided by their stored size; null if none was sampled. */
  public static @Nullable Double compressionRatio(List<ColumnProfile> columns) {
    double plain = 0;
    double stored = 0;
    for (ColumnProfile column : columns) {
      if (column.plainBytes() instanceof Long plainBytes) {
        plain += plainBytes;
        stored += (double) column.bytes();
      }
    }
    return stored == 0 ? null : plain / stored;
  }

  /** The CLUSTER statement that would pay, or null. */
  public @Nullable String advice() {
    return clustering != null && clustering.pays() ? statement(table, clustering) : null;
  }

  static String statement(TableDefinition table, ClusteringAdvice advice) {
    List<Integer> key = List.of(table.ordinalOf(advice.column().id()));
    return "CLUSTER " + ObjectText.name(table.name()) + " BY " + ObjectText.columns(table, key);
  }
}
