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
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads single values of the statistics views, for functions such as {@code pg_stat_get_numscans}.
 */
record StatisticValues(BiFunction<SystemTable, Map<Integer, ScanKeys>, List<Batch>> reader) {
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
    for (Batch rows : reader.apply(table, Map.of(keyOrdinal, new ScanKeys.Numbers(Set.of(oid))))) {
      LongColumn values = (LongColumn) rows.column(table.columnOrdinal(column));
      for (int row = 0; row < rows.size(); row++) {
        if (((LongColumn) rows.column(keyOrdinal)).get(row) == oid) {
          return values.isNull(row) ? null : values.get(row);
        }
      }
    }
    return 0L;
  }
}
