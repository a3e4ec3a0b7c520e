package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;

/** Returns an input column unchanged. */
public record ColumnEvaluator(int index, DataType type) implements Evaluator {
  @Override
  public boolean cheap() {
    return true;
  }

  @Override
  public boolean neverFails() {
    return true;
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    return input.column(index);
  }
}
