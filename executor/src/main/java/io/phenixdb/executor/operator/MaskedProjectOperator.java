package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A projection for a consumer that reads under a mask. Where a filter has left out few rows, these
 * are computed too and the mask is handed on: that costs less than a copy of every operand.
 *
 * @param expressions all {@link Evaluator#cheap}
 */
public record MaskedProjectOperator(Operator input, List<Evaluator> expressions)
    implements Operator {
  public MaskedProjectOperator {
    expressions = List.copyOf(expressions);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return project(input.open(context), context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return input.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels rows = input.split(context, most);
    return rows == null ? null : Morsels.through(rows, this::project);
  }

  private BatchCursor project(BatchCursor cursor, ExecutionContext context) {
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        Batch batch = cursor.next();
        return batch == null ? null : project(batch, context);
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }

  private Batch project(Batch batch, ExecutionContext context) {
    long[] mask = batch.denseMask();
    if (mask == null) {
      return ProjectOperator.project(batch, expressions, context);
    }
    try {
      return ProjectOperator.project(batch.unselected(), expressions, context)
          .select(mask, batch.size());
    } catch (DatabaseException e) {
      // It counts only if it comes again without the rows that are left out.
      return ProjectOperator.project(batch, expressions, context);
    }
  }
}
