package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.Selection;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TopBound;
import org.jspecify.annotations.Nullable;

/** Returns the rows for which a condition is true; columns are gathered lazily. */
public record FilterOperator(Operator input, Evaluator condition) implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    return rejectsAll(condition, context)
        ? Cursors.empty()
        : filter(input.open(context), condition, context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return input.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    if (rejectsAll(condition, context)) {
      return Morsels.none();
    }
    Morsels rows = input.split(context, most);
    return rows == null
        ? null
        : Morsels.through(rows, (cursor, own) -> filter(cursor, condition, own));
  }

  /** Whether a condition reads no row and is not true, so that the input need not be opened. */
  public static boolean rejectsAll(Evaluator condition, ExecutionContext context) {
    return condition.constant() && !(condition.value(context) instanceof Long truth && truth != 0);
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    return new FilterOperator(input.reaching(column, bound.belowFilter()), condition);
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return new FilterOperator(input.within(column, filter), condition);
  }

  /** A cursor over the rows of another that pass the condition; it owns the other. */
  public static BatchCursor filter(
      BatchCursor cursor, Evaluator condition, ExecutionContext context) {
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
          context.checkCancelled();
          Batch passed = Selection.of(batch, condition, context);
          if (passed.size() > 0) {
            return passed;
          }
        }
        return null;
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }
}
