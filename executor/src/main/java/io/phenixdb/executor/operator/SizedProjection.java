package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.column.type.Layout;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A projection that computes values of unknown size, such as {@code repeat(s, n)}. It learns their
 * size from the rows so far, and computes only as many rows at once as are likely to fit in {@link
 * Batch#TARGET_BYTES}.
 *
 * <p>An input batch whose results fit stays one batch, because unique keys are checked after each.
 * It owns its input. Confined to one thread.
 */
final class SizedProjection implements BatchCursor {
  private static final int FIRST_ROWS = 2;

  /** A step has at most this many times the rows that were measured before it. */
  private static final int GROWTH = 64;

  private final BatchCursor input;
  private final List<Evaluator> expressions;
  private final ExecutionContext context;
  private @Nullable Batch batch;
  private int next;
  private long measuredRows;
  private long stepRows = FIRST_ROWS;

  SizedProjection(BatchCursor input, List<Evaluator> expressions, ExecutionContext context) {
    this.input = input;
    this.expressions = expressions;
    this.context = context;
  }

  /** Whether any expression computes values that can be long. */
  static boolean isNeeded(List<Evaluator> expressions) {
    for (Evaluator expression : expressions) {
      if (!(expression instanceof ColumnEvaluator)
          && (RowSizes.isUnbounded(expression.type())
              || expression.type().layout() == Layout.VECTOR)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public @Nullable Batch next() {
    Batch rows = batch;
    if (rows == null || next == rows.size()) {
      rows = input.next();
      batch = rows;
      next = 0;
      if (rows == null) {
        return null;
      }
    }
    List<Batch> parts = new ArrayList<>(1);
    long bytes = 0;
    do {
      int count = (int) Math.min(stepRows, rows.size() - next);
      Batch part =
          ProjectOperator.project(
              count == rows.size() ? rows : LimitOperator.range(rows, next, count),
              expressions,
              context);
      long partBytes = RowSizes.bytes(part);
      parts.add(part);
      bytes += partBytes;
      next += count;
      measuredRows += count;
      stepRows =
          Math.max(
              1,
              Math.min(
                  GROWTH * measuredRows,
                  (long) Batch.TARGET_BYTES * count / Math.max(1, partBytes)));
    } while (next < rows.size() && bytes < Batch.TARGET_BYTES / 2);
    return parts.size() == 1
        ? parts.getFirst()
        : Columns.concat(parts, expressions.stream().map(Evaluator::type).toList());
  }

  @Override
  public void close() {
    input.close();
  }
}
