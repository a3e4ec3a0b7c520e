package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowCall;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.udf.FunctionBody;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;

/** Makes the evaluators of calls of Java functions. Stateless. */
public final class JavaEvaluators {
  private JavaEvaluators() {}

  /** The value of a scalar function, or all rows of a table function as an array. */
  @SuppressWarnings("unchecked") // each result is checked against the declared type
  public static Evaluator of(LinkedFunction function, List<Evaluator> arguments, DataType type) {
    JavaFunction definition = function.definition();
    boolean steady = definition.volatility() != JavaFunction.Volatility.VOLATILE;
    return switch (definition.body()) {
      case FunctionBody.OfRow<?> body ->
          new RowCall(
              args -> ofRow(function, body, args), arguments, type, definition.isStrict(), steady);
      case FunctionBody.OfBatch<?> body ->
          new BatchCall(
              function,
              (FunctionBody.OfBatch<Object>) body,
              List.copyOf(arguments),
              steady && Evaluator.areConstant(arguments));
      case FunctionBody.OfTable<?> _ ->
          new RowCall(
              args -> allRows(function, args), arguments, type, definition.isStrict(), steady);
      case FunctionBody.OfGroups<?> _ ->
          throw new IllegalArgumentException("the aggregate " + function + " is no expression");
    };
  }

  private static ColumnArguments columns(LinkedFunction function, Arguments args) {
    ColumnVector[] columns = new ColumnVector[args.count()];
    Arrays.setAll(columns, args::column);
    // The caller knows the rows: if all arguments are constants, no column tells their number.
    return new ColumnArguments(function, columns, Integer.MAX_VALUE, args.context());
  }

  private static RowFunction ofRow(
      LinkedFunction function, FunctionBody.OfRow<?> body, Arguments args) {
    ColumnArguments columns = columns(function, args);
    return (row, out) -> {
      try {
        BoxedValues.append(out, function.toLayout(body.apply(columns.row(row))));
      } catch (Throwable thrown) {
        throw function.failure(thrown, args.context());
      }
    };
  }

  /** For the few plans that cannot read the stream as they go. */
  private static RowFunction allRows(LinkedFunction function, Arguments args) {
    ColumnArguments columns = columns(function, args);
    return (row, out) -> {
      try (StreamRows rows = new StreamRows(function, columns, args.context())) {
        rows.start(row);
        while (rows.append(List.of(out.elements()))) {
          if (out.sizeBytes() > HeapLimits.REQUEST_BYTES) {
            throw new DatabaseException(
                SqlState.PROGRAM_LIMIT_EXCEEDED,
                "the rows of %s exceed %s bytes; call it in FROM, where they are streamed"
                    .formatted(function, HeapLimits.REQUEST_BYTES));
          }
        }
      }
      out.endArray();
    };
  }
}
