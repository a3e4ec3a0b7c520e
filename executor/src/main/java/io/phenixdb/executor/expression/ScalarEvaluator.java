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

  /** The value of an operand. Half of them are leaves, which need no interface call. */
  static @Nullable Object valueOf(Evaluator operand, EvaluationContext context) {
    if (operand instanceof ParameterEvaluator parameter) {
      return parameter.value(context);
    }
    return operand instanceof ConstantEvaluator constant
        ? constant.value(context)
        : operand.value(context);
  }
}
