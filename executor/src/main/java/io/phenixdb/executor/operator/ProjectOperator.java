package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.TopBound;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Expressions over the input.
 *
 * @param keepsMask for a consumer that reads under a mask, where all expressions are {@link
 *     Evaluator#cheap}: a few rows that a filter has left out are computed too, which costs less
 *     than a copy of every operand
 * @param sized whether the results may be so large that batches must be split
 */
public record ProjectOperator(
    Operator input, List<Evaluator> expressions, boolean keepsMask, boolean sized)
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
    this(input, expressions, keepsMask, !keepsMask && SizedProjection.isNeeded(expressions));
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
    return expressions.get(column) instanceof ColumnEvaluator read
        ? new ProjectOperator(input.reaching(read.index(), bound), expressions, keepsMask)
        : this;
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return expressions.get(column) instanceof ColumnEvaluator read
        ? new ProjectOperator(input.within(read.index(), filter), expressions, keepsMask)
        : this;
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
