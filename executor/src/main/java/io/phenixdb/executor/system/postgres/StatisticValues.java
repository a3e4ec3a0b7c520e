package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads single values of the statistics views for one statement, for functions such as {@code
 * pg_stat_get_numscans}. After some lookups it reads each view once. Thread-safe.
 */
final class StatisticValues {
  private static final int MAX_LOOKUPS = 16;

  private final BiFunction<SystemTable, Map<Integer, ScanKeys>, List<Batch>> reader;
  private final Map<String, List<Batch>> wholeViews = new ConcurrentHashMap<>();
  private final AtomicInteger lookups = new AtomicInteger();

  StatisticValues(BiFunction<SystemTable, Map<Integer, ScanKeys>, List<Batch>> reader) {
    this.reader = reader;
  }

  /**
   * A counter of the object with an OID: 0 if it has no row, and null if it is not tracked.
   *
   * @param key the column that has the OID
   */
  @Nullable Long value(String view, String key, String column, long oid) {
    SystemTable table =
        Objects.requireNonNull(
            SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, view));
    int keyOrdinal = table.columnOrdinal(key);
    List<Batch> batches =
        lookups.incrementAndGet() > MAX_LOOKUPS
            ? wholeViews.computeIfAbsent(view, _ -> reader.apply(table, Map.of()))
            : reader.apply(table, Map.of(keyOrdinal, new ScanKeys.Numbers(Set.of(oid))));
    for (Batch rows : batches) {
      LongColumn keys = (LongColumn) rows.column(keyOrdinal);
      LongColumn values = (LongColumn) rows.column(table.columnOrdinal(column));
      for (int row = 0; row < rows.size(); row++) {
        if (keys.get(row) == oid) {
          return values.isNull(row) ? null : values.get(row);
        }
      }
    }
    return 0L;
  }
}
