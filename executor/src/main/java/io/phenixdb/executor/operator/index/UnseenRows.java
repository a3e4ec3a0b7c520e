package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an index scan, whose last column is the row id, without some of them.
 *
 * @param seen null to leave out none
 */
record UnseenRows(IndexScanOperator scan, IndexScanOperator.Choice choice, @Nullable SeenRows seen)
    implements Operator {

  @Override
  public BatchCursor open(ExecutionContext context) {
    return unseen(scan.open(choice, context));
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return scan.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels parts = scan.split(context, most);
    return parts == null ? null : Morsels.through(parts, (rows, own) -> unseen(rows));
  }

  private BatchCursor unseen(BatchCursor rows) {
    SeenRows skipped = seen;
    if (skipped == null) {
      return rows;
    }
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
          LongColumn rowIds = (LongColumn) batch.column(batch.width() - 1);
          int[] kept =
              IntStream.range(0, batch.size())
                  .filter(row -> !skipped.contains(rowIds.get(row)))
                  .toArray();
          if (kept.length > 0) {
            return kept.length == batch.size() ? batch : batch.select(kept, kept.length);
          }
        }
        return null;
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }
}
