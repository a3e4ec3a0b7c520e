package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.function.RowsOfFunction;
import io.phenixdb.executor.udf.FunctionBody;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows of a Java table function for one batch of arguments. It owns the open stream. */
public final class StreamRows implements RowsOfFunction {
  private static final int CHECK_MASK = 31;

  private final LinkedFunction function;
  private final ColumnArguments arguments;
  private final EvaluationContext context;
  private @Nullable Stream<?> stream;
  private Iterator<?> rows = Collections.emptyIterator();
  private int steps;

  /** The rows for some arguments. */
  public StreamRows(LinkedFunction function, ColumnArguments arguments, EvaluationContext context) {
    this.function = function;
    this.arguments = arguments;
    this.context = context;
  }

  @Override
  public void start(int row) {
    close();
    for (int i = 0; i < arguments.count(); i++) {
      if (function.definition().isStrict() && arguments.isNull(i, row)) {
        return;
      }
    }
    try {
      Stream<?> opened =
          ((FunctionBody.OfTable<?>) function.definition().body()).apply(arguments.row(row));
      stream = Objects.requireNonNull(opened, "it returned null instead of a stream");
      rows = opened.iterator();
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
  }

  @Override
  public boolean append(List<ColumnBuilder> out) {
    if ((++steps & CHECK_MASK) == 0) {
      context.checkCancelled();
    }
    try {
      if (rows.hasNext()) {
        BoxedValues.append(out.getFirst(), function.toLayout(rows.next()));
        return true;
      }
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
    close();
    return false;
  }

  @Override
  public void close() {
    Stream<?> open = stream;
    stream = null;
    rows = Collections.emptyIterator();
    try {
      if (open != null) {
        open.close();
      }
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
  }
}
