package io.phenixdb.executor.expression;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnVector;
import org.jspecify.annotations.Nullable;

/** An evaluator that computes a single value faster without columns. */
public interface ScalarEvaluator extends Evaluator {
  @Override
  @Nullable Object value(EvaluationContext context);

  @Override
  default ColumnVector single(EvaluationContext context) {
    return BoxedValues.repeat(type(), value(context), 1);
  }
}
