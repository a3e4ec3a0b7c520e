package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.TopBound;
import io.phenixdb.storage.error.DatabaseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Expressions over the input.
 *
 * @param keepsMask for a consumer that reads under a mask, where all expressions are {@link
 *     Evaluator#cheap}: a few rows that a filter has left out are computed too, which costs less
 *     than a copy of every operand
 * @param sized whether the results may be so large that batches must be split
 * @param buckets for each result that is the start of a time bucket, the input column of the time
 */
public record ProjectOperator(
    Operator input,
    List<Evaluator> expressions,
    boolean keepsMask,
    boolean sized,
    Map<Integer, Integer> buckets)
    implements Operator {
  public ProjectOperator {
    expressions = List.copyOf(expressions);
  }

  /** Computes no row but those that count. */
  public ProjectOperator(Operator input, List<Evaluator> expressions) {
    this(input, expressions, false);
  }

  /** A projection that is sized if its expressions call for that. */
  public ProjectOperator(Operator input, List<Evaluator> expressions, boolean keepsMask) {
    this(
        input,
        expressions,
        keepsMask,
        !keepsMask && SizedProjection.isNeeded(expressions),
        Map.of());
  }

  /** The same projection, which knows its {@link #buckets} from the expressions of its plan. */
  public ProjectOperator withBucketsOf(List<Expression> planned) {
    Map<Integer, Integer> found = new HashMap<>();
    for (int i = 0; i < planned.size(); i++) {
      if (planned.get(i) instanceof Expression.Call call
          && bucketed(call) instanceof Expression.Column time) {
        found.put(i, time.index());
      }
    }
    return new ProjectOperator(input, expressions, keepsMask, sized, found);
  }

  /**
   * The argument that the result of a call never exceeds, or null. In a time zone, a change of
   * clocks can put the start of a bucket after one of its times.
   */
  private static @Nullable Expression bucketed(Expression.Call call) {
    boolean floors =
        call.function() == DatetimeFunction.TIME_BUCKET
            || (call.function() == DatetimeFunction.DATE_TRUNC
                && call.type().kind() == TypeKind.TIMESTAMP);
    List<Expression> arguments = call.arguments();
    return floors
            && arguments.size() == 2
            && (arguments.getFirst() instanceof Expression.Constant
                || arguments.getFirst() instanceof Expression.Parameter)
            && arguments.getLast().type().equals(call.type())
        ? arguments.getLast()
        : null;
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return project(input.open(context), context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return input.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels rows = input.split(context, most);
    return rows == null ? null : Morsels.through(rows, this::project);
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    if (expressions.get(column) instanceof ColumnEvaluator read) {
      return over(input.reaching(read.index(), bound));
    }
    // A time before the start of a bucket is in an earlier bucket.
    return bound.isDescending() && buckets.get(column) instanceof Integer time
        ? over(input.reaching(time, bound.belowFilter()))
        : this;
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return expressions.get(column) instanceof ColumnEvaluator read
        ? over(input.within(read.index(), filter))
        : this;
  }

  private ProjectOperator over(Operator rows) {
    return new ProjectOperator(rows, expressions, keepsMask, sized, buckets);
  }

  private BatchCursor project(BatchCursor cursor, ExecutionContext context) {
    if (sized) {
      return new SizedProjection(cursor, expressions, context);
    }
    return new BatchCursor() {
      @Override
      public @Nullable Batch next() {
        Batch batch = cursor.next();
        return batch == null ? null : project(batch, context);
      }

      @Override
      public void close() {
        cursor.close();
      }
    };
  }

  private Batch project(Batch batch, ExecutionContext context) {
    long[] mask = keepsMask ? batch.denseMask() : null;
    if (mask == null) {
      return project(batch, expressions, context);
    }
    try {
      return project(batch.unselected(), expressions, context).select(mask, batch.size());
    } catch (DatabaseException e) {
      // It counts only if it comes again without the rows that are left out.
      return project(batch, expressions, context);
    }
  }

  /** The values of expressions over a batch. */
  public static Batch project(Batch batch, List<Evaluator> expressions, ExecutionContext context) {
    ColumnVector[] columns = new ColumnVector[expressions.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = expressions.get(i).evaluate(batch, context);
    }
    return Batch.of(batch.size(), columns);
  }
}
