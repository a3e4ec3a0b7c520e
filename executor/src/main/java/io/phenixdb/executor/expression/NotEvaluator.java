package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import org.jspecify.annotations.Nullable;

/** NOT in three-valued logic. */
public record NotEvaluator(Evaluator operand) implements ScalarEvaluator {
  @Override
  public DataType type() {
    return DataType.BOOLEAN;
  }

  @Override
  public boolean constant() {
    return operand.constant();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    LongColumn column = (LongColumn) operand.evaluate(input, context);
    long[] values = column.values();
    long[] out = new long[column.size()];
    for (int i = 0; i < out.length; i++) {
      out[i] = 1 - values[i];
    }
    return new LongColumn(DataType.BOOLEAN, out, column.nulls(), out.length);
  }

  @Override
  public @Nullable Object value(EvaluationContext context) {
    return operand.value(context) instanceof Long truth ? (Object) (1 - truth) : null;
  }
}
