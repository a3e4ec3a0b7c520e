package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.function.registered.ColumnArguments;
import io.phenixdb.executor.function.registered.LinkedFunction;
import io.phenixdb.executor.udf.Aggregator;
import io.phenixdb.executor.udf.FunctionBody;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.NullBits;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A Java aggregate. Each group that has a row has an {@link Aggregator}. */
final class JavaAccumulator implements Accumulator {
  private static final int CHECK_MASK = 31;

  private final LinkedFunction function;
  private final FunctionBody.OfGroups<Aggregator<?>> body;
  private final List<Integer> arguments;
  private final EvaluationContext context;
  private final List<@Nullable Aggregator<?>> states = new ArrayList<>();
  private long stateBytes;

  /** No groups yet; {@code arguments} are positions of input columns. */
  @SuppressWarnings("unchecked") // its merge function sees only the states that it has created
  JavaAccumulator(LinkedFunction function, List<Integer> arguments, EvaluationContext context) {
    this.function = function;
    this.body = (FunctionBody.OfGroups<Aggregator<?>>) function.definition().body();
    this.arguments = arguments;
    this.context = context;
  }

  @Override
  public void ensure(int groups) {
    while (states.size() < groups) {
      states.add(null);
    }
  }

  @Override
  public void add(Batch input, int[] groups) {
    int size = input.size();
    ColumnVector[] columns = arguments.stream().map(input::column).toArray(ColumnVector[]::new);
    ColumnArguments rows = new ColumnArguments(function, columns, size, context);
    long[] skipped = ColumnArguments.skippedRows(function, columns, size);
    try {
      if (size > 1 && isOneGroup(groups, size)) {
        addAll(groups[0], skipped == null ? rows : rows.without(skipped));
      } else {
        addEach(rows, groups, skipped);
      }
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
  }

  private static boolean isOneGroup(int[] groups, int size) {
    int row = 1;
    while (row < size && groups[row] == groups[0]) {
      row++;
    }
    return row == size;
  }

  private void addAll(int group, ColumnArguments rows) throws Exception {
    if (rows.size() > 0) {
      Aggregator<?> state = state(group);
      long before = state.sizeBytes();
      state.addAll(rows);
      stateBytes += state.sizeBytes() - before;
    }
  }

  private void addEach(ColumnArguments rows, int[] groups, long @Nullable [] skipped)
      throws Exception {
    for (int row = 0; row < rows.size(); row++) {
      if ((row & CHECK_MASK) == CHECK_MASK) {
        context.checkCancelled();
      }
      if (!NullBits.isNull(skipped, row)) {
        Aggregator<?> state = state(groups[row]);
        long before = state.sizeBytes();
        state.add(rows.row(row));
        stateBytes += state.sizeBytes() - before;
      }
    }
  }

  private Aggregator<?> state(int group) {
    Aggregator<?> state = states.get(group);
    if (state == null) {
      state = body.create().get();
      states.set(group, state);
      stateBytes += state.sizeBytes();
    }
    return state;
  }

  @Override
  public boolean merges() {
    return body.merge() != null;
  }

  @Override
  public void merge(Accumulator other, int[] groups, int count) {
    try {
      for (int i = 0; i < count; i++) {
        if (((JavaAccumulator) other).states.get(i) instanceof Aggregator<?> later) {
          merge(groups[i], later);
        }
      }
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
  }

  private void merge(int group, Aggregator<?> later) {
    if (states.get(group) instanceof Aggregator<?> earlier) {
      long before = earlier.sizeBytes();
      Objects.requireNonNull(body.merge()).accept(earlier, later);
      stateBytes += earlier.sizeBytes() - before;
    } else {
      states.set(group, later);
      stateBytes += later.sizeBytes();
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(function.valueType());
    try {
      for (int group = 0; group < groups; group++) {
        if ((group & CHECK_MASK) == CHECK_MASK) {
          context.checkCancelled();
        }
        Aggregator<?> state = states.get(group);
        BoxedValues.append(out, state == null ? null : function.toLayout(state.result()));
      }
    } catch (Throwable thrown) {
      throw function.failure(thrown, context);
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return Math.max(0, stateBytes) + (long) states.size() * Long.BYTES;
  }
}
