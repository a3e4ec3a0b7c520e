package io.phenixdb.executor.operator;

import io.phenixdb.executor.value.hash.KeyIndex;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Leaves out the rows whose value in a column is not among the keys of a {@link JoinFilter}.
 *
 * @param optional whether it stops testing when too many rows pass
 */
public record KeyFilterOperator(Operator input, int column, KeyIndex keys, boolean optional)
    implements Operator {
  private static final int TRIAL_ROWS = 8192;

  /** Testing pays while at most one of this many rows passes. */
  private static final int MIN_REDUCTION = 4;

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new Rows(input.open(context), context);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return input.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels rows = input.split(context, most);
    return rows == null ? null : Morsels.through(rows, Rows::new);
  }

  @Override
  public Operator within(int filtered, JoinFilter filter) {
    return new KeyFilterOperator(input.within(filtered, filter), column, keys, optional);
  }

  private final class Rows implements BatchCursor {
    private final BatchCursor rows;
    private final ExecutionContext context;
    private int[] found = {};
    private int[] ids = {};
    private long tested;
    private long passed;

    Rows(BatchCursor rows, ExecutionContext context) {
      this.rows = rows;
      this.context = context;
    }

    @Override
    public @Nullable Batch next() {
      if (optional && tested >= TRIAL_ROWS && passed * MIN_REDUCTION > tested) {
        return rows.next();
      }
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        int size = batch.size();
        if (found.length < size) {
          found = new int[size];
          ids = new int[size];
        }
        int count = keys.find(new ColumnVector[] {batch.column(column)}, size, found, ids);
        tested += size;
        passed += count;
        if (count > 0) {
          return count == size ? batch : batch.select(Arrays.copyOf(found, count), count);
        }
      }
      return null;
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
