package io.phenixdb.executor.operator.program;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.RowsOfFunction;
import io.phenixdb.executor.function.array.SeriesRows;
import io.phenixdb.executor.function.registered.ColumnArguments;
import io.phenixdb.executor.function.registered.LinkedFunction;
import io.phenixdb.executor.function.registered.StreamRows;
import io.phenixdb.executor.operator.BoundedBatches;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.join.JoinedRows;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * GENERATE_SERIES, UNNEST and Java table functions: lazily produces the function's rows for each
 * input row. Output: input columns, the function's columns, and the ordinality when wanted.
 */
public final class TableFunctionOperator implements Operator {
  private final Operator input;
  private final Call call;
  private final boolean withOrdinality;
  private final boolean outer;
  private final List<DataType> types;
  private final int inputWidth;

  /** Makes the rows of a function for a batch of its arguments. */
  private interface Source {
    RowsOfFunction open(ColumnVector[] arguments, int size, ExecutionContext context);
  }

  /** A function with its arguments over the input, and the number of its columns. */
  public static final class Call {
    private final Source source;
    private final List<Evaluator> arguments;
    private final int width;

    private Call(Source source, List<Evaluator> arguments, int width) {
      this.source = source;
      this.arguments = List.copyOf(arguments);
      this.width = width;
    }

    /** UNNEST, or GENERATE_SERIES with arguments of one type but for its step. */
    public static Call builtIn(String function, List<Evaluator> arguments) {
      return switch (function) {
        case "UNNEST" ->
            new Call((values, _, _) -> new UnnestRows(values), arguments, arguments.size());
        case "GENERATE_SERIES" ->
            new Call((values, _, context) -> SeriesRows.of(values, context.zone()), arguments, 1);
        default ->
            throw Errors.notSupported("the table function " + function + " is not supported yet");
      };
    }

    /** A Java function, whose one column has its rows. */
    public static Call of(LinkedFunction function, List<Evaluator> arguments) {
      return new Call(
          (values, size, context) ->
              new StreamRows(
                  function, new ColumnArguments(function, values, size, context), context),
          arguments,
          1);
    }
  }

  /**
   * A table function.
   *
   * @param outer whether an input row without a row of the function is kept
   * @param types of the output columns
   */
  public TableFunctionOperator(
      Operator input, Call call, boolean withOrdinality, boolean outer, List<DataType> types) {
    this.input = input;
    this.call = call;
    this.withOrdinality = withOrdinality;
    this.outer = outer;
    this.types = List.copyOf(types);
    this.inputWidth = types.size() - call.width - (withOrdinality ? 1 : 0);
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return filter.few() != null && column < inputWidth
        ? new TableFunctionOperator(
            input.within(column, filter), call, withOrdinality, outer, types)
        : this;
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new BoundedBatches(new FunctionCursor(input.open(context), context));
  }

  private final class FunctionCursor implements BatchCursor {
    private final BatchCursor cursor;
    private final ExecutionContext context;
    private @Nullable Batch batch;
    private RowsOfFunction rows = RowsOfFunction.NONE;
    private int row;
    private long ordinal;

    FunctionCursor(BatchCursor cursor, ExecutionContext context) {
      this.cursor = cursor;
      this.context = context;
    }

    @Override
    public @Nullable Batch next() {
      while (true) {
        context.checkCancelled();
        Batch current = batch;
        if (current == null || row >= current.size()) {
          current = cursor.next();
          if (current == null) {
            return null;
          }
          batch = current;
          ColumnVector[] values = new ColumnVector[call.arguments.size()];
          for (int i = 0; i < values.length; i++) {
            values[i] = call.arguments.get(i).evaluate(current, context);
          }
          rows = call.source.open(values, current.size(), context);
          row = 0;
          ordinal = 0;
          rows.start(0);
        }
        Batch result = fill(current);
        if (result != null) {
          return result;
        }
      }
    }

    private @Nullable Batch fill(Batch current) {
      List<ColumnBuilder> builders = new ArrayList<>();
      for (int i = inputWidth; i < types.size(); i++) {
        builders.add(new ColumnBuilder(types.get(i)));
      }
      List<ColumnBuilder> ofFunction =
          List.copyOf(builders.subList(0, builders.size() - (withOrdinality ? 1 : 0)));
      int[] lefts = new int[Batch.TARGET_ROWS];
      long[] ordinals = new long[Batch.TARGET_ROWS];
      boolean[] missing = new boolean[Batch.TARGET_ROWS];
      int count = 0;
      while (row < current.size() && count < lefts.length) {
        boolean found = rows.append(ofFunction);
        if (!found && outer && ordinal == 0) {
          ofFunction.forEach(ColumnBuilder::appendNull);
          missing[count] = true;
          lefts[count++] = row;
        }
        if (found) {
          lefts[count] = row;
          ordinals[count++] = ++ordinal;
        } else {
          row++;
          ordinal = 0;
          if (row < current.size()) {
            rows.start(row);
          }
        }
      }
      return count == 0 ? null : output(current, builders, lefts, ordinals, missing, count);
    }

    private Batch output(
        Batch current,
        List<ColumnBuilder> builders,
        int[] lefts,
        long[] ordinals,
        boolean[] missing,
        int count) {
      ColumnVector[] columns = new ColumnVector[builders.size()];
      for (int i = 0; i < columns.length; i++) {
        if (withOrdinality && i == columns.length - 1) {
          ColumnBuilder builder = builders.get(i);
          for (int k = 0; k < count; k++) {
            if (missing[k]) {
              builder.appendNull();
            } else {
              builder.appendLong(ordinals[k]);
            }
          }
        }
        columns[i] = builders.get(i).build();
      }
      int[] rights = new int[count];
      for (int i = 0; i < count; i++) {
        rights[i] = i;
      }
      int[] inputColumns = new int[inputWidth];
      for (int i = 0; i < inputWidth; i++) {
        inputColumns[i] = i;
      }
      Batch left = current.project(inputColumns);
      return JoinedRows.pairs(left, lefts, Batch.of(count, columns), rights, count);
    }

    @Override
    public void close() {
      try (cursor) {
        rows.close();
      }
    }
  }
}
