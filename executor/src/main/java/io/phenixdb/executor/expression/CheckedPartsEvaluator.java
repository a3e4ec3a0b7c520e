package io.phenixdb.executor.expression;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.stream.IntStream;

/**
 * An array or a row whose parts have passed a check.
 *
 * @param check over one column: the elements of the arrays, or the rows that are not NULL. Only its
 *     errors count.
 */
public record CheckedPartsEvaluator(Evaluator operand, Evaluator check) implements Evaluator {
  @Override
  public DataType type() {
    return operand.type();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    ColumnVector values = operand.evaluate(input, context);
    int[] present = IntStream.range(0, values.size()).filter(row -> !values.isNull(row)).toArray();
    ColumnVector parts = values.gather(present, present.length);
    if (parts instanceof ArrayColumn arrays) {
      parts = arrays.elements();
    }
    if (parts.size() > 0) {
      var unused = check.evaluate(Batch.of(parts.size(), parts), context);
    }
    return values;
  }
}
