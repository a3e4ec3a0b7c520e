package io.phenixdb.executor.function.comparison;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.type.DataType;

/**
 * NULLIF.
 *
 * @param value the first argument
 * @param equal whether the two columns of a batch, the arguments, are equal
 */
public record NullIfEvaluator(Evaluator value, Evaluator other, Evaluator equal)
    implements Evaluator {
  @Override
  public DataType type() {
    return value.type();
  }

  @Override
  public boolean constant() {
    return value.constant() && other.constant();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    ColumnVector column = value.evaluate(input, context);
    LongColumn same =
        (LongColumn)
            equal.evaluate(Batch.of(input.size(), column, other.evaluate(input, context)), context);
    long[] nulls = new long[NullBits.words(column.size())];
    for (int i = 0; i < column.size(); i++) {
      if (column.isNull(i) || (!same.isNull(i) && same.get(i) != 0)) {
        NullBits.set(nulls, i);
      }
    }
    return Columns.withNulls(column, nulls);
  }
}
