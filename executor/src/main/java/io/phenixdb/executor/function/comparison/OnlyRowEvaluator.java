package io.phenixdb.executor.function.comparison;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/**
 * A subquery as a value, which may have one row at most for each row that asks for it: 21000 where
 * it has more.
 *
 * @param value of any of its rows
 * @param rows how many it has, NULL for none
 */
public record OnlyRowEvaluator(Evaluator value, Evaluator rows) implements Evaluator {
  @Override
  public DataType type() {
    return value.type();
  }

  @Override
  public ColumnVector evaluate(Batch input, EvaluationContext context) {
    LongColumn counts = (LongColumn) rows.evaluate(input, context);
    for (int i = 0; i < counts.size(); i++) {
      if (!counts.isNull(i) && counts.get(i) > 1) {
        throw severalRows();
      }
    }
    return value.evaluate(input, context);
  }

  /** 21000. */
  public static DatabaseException severalRows() {
    return new DatabaseException(
        SqlState.CARDINALITY_VIOLATION,
        "a subquery used as a value returned more than one row; add LIMIT 1 or an aggregate");
  }
}
