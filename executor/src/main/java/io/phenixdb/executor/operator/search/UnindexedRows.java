package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a search that no partial index covers. */
public record UnindexedRows(PhysicalPlan.FilteredSearch plan, ExecutionContext context) {
  /**
   * Gives a receiver the ids and some columns of visible rows.
   *
   * @param rows those that count, or null for all
   */
  public void read(
      List<Integer> columns, @Nullable RowIdSet rows, BiConsumer<long[], Batch> receiver) {
    TableReader table = context.transaction().read(plan.table());
    ScanStatistics statistics = context.statistics(plan);
    int[] wanted = columns.stream().mapToInt(Integer::intValue).toArray();
    Consumer<long[]> fetching =
        rowIds -> {
          context.checkCancelled();
          for (long[] some : table.batches(rowIds, rowIds.length, wanted, statistics)) {
            receiver.accept(some, table.peek(some, some.length, wanted, statistics));
          }
        };
    if (rows != null) {
      rows.pieces()
          .forEachRemaining(
              piece -> fetching.accept(Arrays.stream(piece).filter(table::visible).toArray()));
      return;
    }
    ScanRequest all = new ScanRequest(new int[] {ScanRequest.ROW_ID}, List.of(), plan.tiers());
    try (BatchCursor cursor = table.scan(all, statistics)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        fetching.accept(Arrays.copyOf(((LongColumn) batch.column(0)).values(), batch.size()));
      }
    }
  }
}
