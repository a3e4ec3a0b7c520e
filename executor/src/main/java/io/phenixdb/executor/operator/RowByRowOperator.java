package io.phenixdb.executor.operator;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/**
 * Returns the rows of its input one at a time, so that the operators above it finish each row
 * before they begin the next.
 */
public record RowByRowOperator(Operator input) implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    BatchCursor batches = input.open(context);
    return new BatchCursor() {
      private @Nullable Batch batch;
      private int next;

      @Override
      public @Nullable Batch next() {
        context.checkCancelled();
        Batch rows = batch;
        while (rows == null || next == rows.size()) {
          rows = batches.next();
          batch = rows;
          next = 0;
          if (rows == null) {
            return null;
          }
        }
        return LimitOperator.range(rows, next++, 1);
      }

      @Override
      public void close() {
        batches.close();
      }
    };
  }
}
