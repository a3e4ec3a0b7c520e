package io.phenixdb.executor.operator;

import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import org.jspecify.annotations.Nullable;

/**
 * Returns the rows of its input one at a time, so that the operators above it finish each row
 * before they begin the next.
 *
 * @param buffered the plan of the input if all of it is read before the first row is returned, so
 *     that it does not see what is written for these rows; else null
 */
public record RowByRowOperator(Operator input, @Nullable PhysicalPlan buffered)
    implements Operator {

  @Override
  public BatchCursor open(ExecutionContext context) {
    if (buffered == null) {
      return new Rows(input.open(context), null, context);
    }
    MaterializedRows all =
        new MaterializedRows(
            buffered, buffered.columns().stream().map(PlanColumn::type).toList(), context);
    try {
      all.addAll(input);
      return new Rows(all.read(), all, context);
    } catch (RuntimeException | Error failure) {
      all.close();
      throw failure;
    }
  }

  /** Owns its input and the buffer behind it. */
  private static final class Rows implements BatchCursor {
    private final BatchCursor input;
    private final @Nullable MaterializedRows buffer;
    private final ExecutionContext context;
    private @Nullable Batch batch;
    private int next;

    Rows(BatchCursor input, @Nullable MaterializedRows buffer, ExecutionContext context) {
      this.input = input;
      this.buffer = buffer;
      this.context = context;
    }

    @Override
    public @Nullable Batch next() {
      context.checkCancelled();
      Batch rows = batch;
      while (rows == null || next == rows.size()) {
        rows = input.next();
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
      input.close();
      if (buffer != null) {
        buffer.close();
      }
    }
  }
}
