package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.catalog.TierPlace;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Finds the rows of a table that are in a tier. Stateless. */
final class TierRows {
  private TierRows() {}

  /**
   * The ids of those that a transaction sees. That they were asked for counts as no use of them.
   */
  static Roaring64Bitmap ids(Transaction transaction, TableDefinition table, TierPlace place) {
    byte[] wanted = place.name().getBytes(StandardCharsets.UTF_8);
    Roaring64Bitmap found = new Roaring64Bitmap();
    ScanRequest request =
        new ScanRequest(
            new int[] {ScanRequest.ROW_ID, ScanRequest.TIER, ScanRequest.WRITTEN},
            List.of(),
            Set.of(Tier.COLD));
    try (BatchCursor cursor = transaction.read(table).scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        LongColumn rowIds = (LongColumn) batch.column(0);
        BytesColumn tiers = (BytesColumn) batch.column(1);
        for (int row = 0; row < batch.size(); row++) {
          int start = tiers.start(row);
          if (Arrays.equals(
              tiers.bytes(), start, start + tiers.length(row), wanted, 0, wanted.length)) {
            found.addLong(rowIds.get(row));
          }
        }
      }
    }
    return found;
  }
}
