package io.phenixdb.executor.operator.verification;

import io.phenixdb.executor.operator.BatchMorsels;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.planner.catalog.statistics.Perturbation;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TopBound;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hands on the rows of an operator in very small batches, and splits the scan of a small table as
 * that of a large one would be.
 *
 * @param batchRows the size of the first batches
 * @param forcesSplit whether it splits rows that the operator does not
 */
public record PerturbedOperator(Operator operator, int batchRows, boolean forcesSplit)
    implements Operator {
  /** After this many batches the size doubles, so that large results take little longer. */
  private static final int BATCHES_OF_ONE_SIZE = 32;

  /** The operator of a plan as a seed changes it; perhaps the operator itself. */
  public static Operator of(
      PhysicalPlan plan, Operator operator, Perturbation perturbation, boolean maySplit) {
    int rows = (int) perturbation.factor("batch " + plan.getClass().getSimpleName(), 0, 1, 2, 3, 7);
    boolean splits =
        maySplit && plan instanceof PhysicalPlan.SegmentScan && perturbation.oneIn(2, "split");
    return rows == 0 ? operator : new PerturbedOperator(operator, rows, splits);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new SmallBatches(operator.open(context));
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return forcesSplit || operator.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    if (!forcesSplit || operator.splits(context)) {
      Morsels parts = operator.split(context, most);
      return parts == null ? null : Morsels.through(parts, (rows, _) -> new SmallBatches(rows));
    }
    List<Batch> batches = new ArrayList<>();
    try (BatchCursor rows = open(context)) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        batches.add(Columns.dense(batch));
      }
    }
    return new BatchMorsels(batches, most, Cursors.empty());
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    return new PerturbedOperator(operator.reaching(column, bound), batchRows, forcesSplit);
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return new PerturbedOperator(operator.within(column, filter), batchRows, forcesSplit);
  }

  private final class SmallBatches implements BatchCursor {
    private final BatchCursor input;
    private @Nullable Batch batch;
    private int nextRow;
    private int size = batchRows;
    private long returned;

    SmallBatches(BatchCursor input) {
      this.input = input;
    }

    @Override
    public @Nullable Batch next() {
      if (batch == null || nextRow == batch.size()) {
        batch = input.next();
        nextRow = 0;
      }
      if (batch == null) {
        return null;
      }
      if (++returned % BATCHES_OF_ONE_SIZE == 0) {
        size = Math.min(Batch.TARGET_ROWS, 2 * size);
      }
      int count = Math.min(size, batch.size() - nextRow);
      nextRow += count;
      return count == batch.size() ? batch : LimitOperator.range(batch, nextRow - count, count);
    }

    @Override
    public void close() {
      input.close();
    }
  }
}
