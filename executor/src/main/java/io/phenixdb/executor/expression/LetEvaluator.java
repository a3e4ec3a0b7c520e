package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;

/** Computes a value once, and appends it to the input of an expression that reads it repeatedly. */
public record LetEvaluator(Evaluator bound, Evaluator body) implements Evaluator {
  /** Reads the appended value. */
  public record Value(DataType type) implements Evaluator {
    @Override
    public ColumnVector evaluate(Batch input, EvaluationContext context) {
      return input.column(input.width() - 1);
    }
  }

  @Override
  public DataType type() {
    return body.type();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    return body.evaluate(
        input.beside(Batch.of(input.size(), bound.evaluate(input, context))), context);
  }
}
