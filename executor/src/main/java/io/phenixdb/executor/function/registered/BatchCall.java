package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.udf.FunctionBody;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;

/**
 * A call of a Java function that computes a batch at a time.
 *
 * @param constant whether the function and its arguments have one value for the statement
 */
record BatchCall(
    LinkedFunction function,
    FunctionBody.OfBatch<Object> body,
    List<Evaluator> arguments,
    boolean constant)
    implements Evaluator {

  @Override
  public DataType type() {
    return function.valueType();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    int size = input.size();
    if (size == 0) {
      return Columns.nulls(type(), 0);
    } else if (constant && size > 1) {
      return Columns.broadcast(evaluate(ONE_ROW, context), size);
    }
    ColumnVector[] columns = new ColumnVector[arguments.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = arguments.get(i).evaluate(input, context);
    }
    ColumnArguments all = new ColumnArguments(function, columns, size, context);
    long[] skipped = ColumnArguments.skippedRows(function, columns, size);
    ColumnArguments rows = skipped == null ? all : all.without(skipped);
    if (rows.size() == 0) {
      return Columns.nulls(type(), size);
    }
    ColumnResults results = new ColumnResults(function, size, rows.selection(), skipped);
    try {
      body.apply(rows, results);
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
    return results.build();
  }
}
