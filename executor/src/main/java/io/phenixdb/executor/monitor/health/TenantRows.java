package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TenantColumns;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.List;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tenant column of a table.
 *
 * @param check throws when the caller is cancelled
 */
public record TenantRows(TableReader table, ColumnDefinition column, Runnable check) {
  /** Gives the tenant and the id of each row in some tiers to a receiver. */
  public void forEach(Set<Tier> tiers, ObjLongConsumer<@Nullable String> receiver) {
    int[] columns = {table.table().ordinalOf(column.id()), ScanRequest.ROW_ID};
    try (BatchCursor cursor =
        table.scan(new ScanRequest(columns, List.of(), tiers), new ScanStatistics())) {
      while (cursor.next() instanceof Batch batch) {
        check.run();
        for (int row = 0; row < batch.size(); row++) {
          receiver.accept(
              TenantColumns.name(batch.column(0), row), ((LongColumn) batch.column(1)).get(row));
        }
      }
    }
  }
}
