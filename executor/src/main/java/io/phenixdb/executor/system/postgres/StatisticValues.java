package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.HashMap;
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
  /** A lookup sums up all statements and segments, so a whole view costs only a few times more. */
  private static final int MAX_LOOKUPS = 2;

  private final BiFunction<SystemTable, Map<Integer, ScanKeys>, List<Batch>> reader;
  private final Map<String, Map<Long, Row>> wholeViews = new ConcurrentHashMap<>();
  private final AtomicInteger lookups = new AtomicInteger();

  private record Row(Batch batch, int index) {}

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
    Map<Long, Row> rows =
        lookups.incrementAndGet() > MAX_LOOKUPS
            ? wholeViews.computeIfAbsent(view + "." + key, _ -> read(table, keyOrdinal, Map.of()))
            : read(table, keyOrdinal, Map.of(keyOrdinal, new ScanKeys.Numbers(Set.of(oid))));
    if (!(rows.get(oid) instanceof Row row)) {
      return 0L;
    }
    LongColumn values = (LongColumn) row.batch().column(table.columnOrdinal(column));
    return values.isNull(row.index()) ? null : values.get(row.index());
  }

  private Map<Long, Row> read(SystemTable table, int keyOrdinal, Map<Integer, ScanKeys> wanted) {
    Map<Long, Row> rows = new HashMap<>();
    for (Batch batch : reader.apply(table, wanted)) {
      LongColumn keys = (LongColumn) batch.column(keyOrdinal);
      for (int index = 0; index < batch.size(); index++) {
        rows.putIfAbsent(keys.get(index), new Row(batch, index));
      }
    }
    return rows;
  }
}
