package io.phenixdb.executor.operator;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * The root of a query that calls volatile routines. It hides their writes from the query's reads.
 */
public record CommandOperator(Operator input) implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    Transaction transaction = context.transaction();
    int start = CommandScope.startOf(transaction);
    BatchCursor rows;
    try (var _ = CommandScope.at(transaction, start)) {
      rows = input.open(context);
    }
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        // Other statements of the session may run between two batches.
        try (var _ = CommandScope.at(transaction, start)) {
          return rows.next();
        }
      }

      @Override
      public void close() {
        rows.close();
      }
    };
  }
}
