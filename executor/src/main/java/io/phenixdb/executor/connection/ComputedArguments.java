package io.phenixdb.executor.connection;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of an EXECUTE that are computed once, before its statement runs. Immutable.
 *
 * @param query gives one row with a value for each parameter of the statement
 * @param parameters the types of the parameters that the client binds, which the query reads
 */
record ComputedArguments(PreparedPlan.QueryBody query, List<DataType> parameters) {

  /** Runs the query, and returns the parameters of the statement in their layouts. */
  @Nullable Object[] evaluate(ExecutionContext context) {
    context.keepToThread();
    try (BatchCursor cursor = query.plan().open(context)) {
      Batch row = requireNonNull(cursor.next());
      @Nullable Object[] values = new @Nullable Object[row.width()];
      Arrays.setAll(values, i -> BoxedValues.get(row.column(i), 0));
      return values;
    }
  }
}
