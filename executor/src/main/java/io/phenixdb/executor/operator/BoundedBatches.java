package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.RowSizes;
import org.jspecify.annotations.Nullable;

/**
 * Splits the batches of a cursor that exceed {@link Batch#TARGET_BYTES}, before their columns are
 * gathered. A join makes such batches when it repeats wide rows. It owns the cursor.
 */
public final class BoundedBatches implements BatchCursor {
  private static final int[] NO_ROWS = {};

  private final BatchCursor input;
  private Batch batch = Evaluator.ONE_ROW;
  private int[] rowSizes = NO_ROWS;
  private int next;

  /** The rows of a cursor, in their order. */
  public BoundedBatches(BatchCursor input) {
    this.input = input;
  }

  @Override
  public @Nullable Batch next() {
    if (next == rowSizes.length) {
      Batch read = input.next();
      if (read == null || !(read.rowSizes() instanceof int[] sizes)) {
        return read;
      }
      batch = read;
      rowSizes = sizes;
      next = 0;
    }
    int from = next;
    next = RowSizes.batchEnd(rowSizes, from);
    return next - from == batch.size() ? batch : LimitOperator.range(batch, from, next - from);
  }

  @Override
  public void close() {
    input.close();
  }
}
