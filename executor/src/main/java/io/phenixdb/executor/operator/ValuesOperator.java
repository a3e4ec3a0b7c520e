package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lazily evaluates rows of expressions that read no input. */
public record ValuesOperator(List<Rows> batches) implements Operator {
  public ValuesOperator {
    batches = List.copyOf(batches);
  }

  /**
   * The rows of one batch.
   *
   * @param columns evaluated over a batch of {@code count} rows without columns
   */
  public record Rows(int count, List<Evaluator> columns) {
    public Rows {
      columns = List.copyOf(columns);
    }

    private Batch evaluate(EvaluationContext context) {
      Batch input = count == 1 ? Evaluator.ONE_ROW : Batch.of(count);
      ColumnVector[] values = new ColumnVector[columns.size()];
      for (int i = 0; i < values.length; i++) {
        values[i] = columns.get(i).evaluate(input, context);
      }
      return Batch.of(count, values);
    }
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return batches.size() == 1 && batches.getFirst().count() == 1
        ? Cursors.of(batches.getFirst().evaluate(context))
        : new ValuesCursor(context);
  }

  private final class ValuesCursor implements BatchCursor {
    private final ExecutionContext context;
    private int next;

    ValuesCursor(ExecutionContext context) {
      this.context = context;
    }

    @Override
    public @Nullable Batch next() {
      if (next == batches.size()) {
        return null;
      }
      context.checkCancelled();
      return batches.get(next++).evaluate(context);
    }

    @Override
    public void close() {
      next = batches.size();
    }
  }
}
