package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowByRowOperator;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * FOR UPDATE and its kin: locks the rows of each batch before it returns them. Under a limit of its
 * own it locks no more than it needs; a reader that may stop early gives it one row at a time.
 */
public record LockOperator(
    ModifyPlan.Lock plan, Operator input, @Nullable Evaluator limit, @Nullable Evaluator offset)
    implements Operator {
  /** Fewer rows are locked one by one. */
  private static final int MIN_BATCH_ROWS = 8;

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new Locking(context);
  }

  private final class Locking implements BatchCursor {
    private final ExecutionContext context;
    private final List<TableDefinition> tables = plan.joined();
    private final BatchCursor rows;
    private long left;
    private long skipped;

    /** The table of a row that has changed since the snapshot. */
    private @Nullable TableDefinition changed;

    Locking(ExecutionContext context) {
      this.context = context;
      this.left = RowCount.limit(limit, context, Long.MAX_VALUE);
      this.skipped = RowCount.offset(offset, context);
      this.rows = input.open(context);
    }

    /** A changed row is reported once all that are wanted are locked, so one more run is enough. */
    @Override
    public @Nullable Batch next() {
      boolean readsAll = !(input instanceof RowByRowOperator);
      while (left > 0 && (changed == null || readsAll) && rows.next() instanceof Batch batch) {
        context.checkCancelled();
        if (locked(batch) instanceof Batch locked && changed == null) {
          return locked;
        }
      }
      if (changed != null) {
        throw new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "a row of table "
                + changed.name()
                + " was changed by a concurrent transaction; run the transaction again");
      }
      return null;
    }

    /** The rows of a batch that are locked and returned; null for none. */
    private @Nullable Batch locked(Batch batch) {
      int[] positions = new int[batch.size()];
      int taken = 0;
      for (int from = 0; from < batch.size() && left > 0; ) {
        int rest = batch.size() - from;
        int to = from + (int) Math.min(rest, Math.min(rest, skipped) + Math.min(rest, left));
        for (int row : claim(batch, from, to)) {
          if (skipped > 0) {
            skipped--;
          } else {
            positions[taken++] = row;
            left--;
          }
        }
        from = to;
      }
      return taken == 0 ? null : taken == batch.size() ? batch : batch.select(positions, taken);
    }

    private LongColumn rowIdsOf(Batch batch, int table) {
      return (LongColumn) batch.column(plan.rowIds().get(table));
    }

    /** Locks some rows of a batch, and returns those that are not to be skipped. */
    private int[] claim(Batch batch, int from, int to) {
      Transaction transaction = context.transaction();
      if (to - from < MIN_BATCH_ROWS || !transaction.catalog().sharding().hasShards()) {
        return claimSingly(batch, from, to);
      } else if (plan.locked() == ModifyPlan.Locked.SKIP) {
        return claimFree(batch, from, to);
      }
      int mark = transaction.markLocks();
      int[] free = claimFree(batch, from, to);
      if (free.length < to - from) {
        // To hold later rows while it waits for an earlier one could cause a deadlock.
        transaction.releaseLocks(mark);
        claimInOrder(batch, from, to, free);
      }
      return IntStream.range(from, to).toArray();
    }

    private int[] claimSingly(Batch batch, int from, int to) {
      int[] locked = new int[to - from];
      int count = 0;
      for (int row = from; row < to; row++) {
        if (claim(batch, row)) {
          locked[count++] = row;
        }
      }
      return Arrays.copyOf(locked, count);
    }

    /** Locks each row that was busy on its own, and the free rows between them together. */
    private void claimInOrder(Batch batch, int from, int to, int[] free) {
      int next = from;
      for (int row = from; row < to; row++) {
        if (Arrays.binarySearch(free, row) < 0) {
          var _ = claim(batch, next, row);
          var _ = claim(batch, row);
          next = row + 1;
        }
      }
      var _ = claim(batch, next, to);
    }

    /**
     * Locks without waiting, in one call for each table and shard. Returns the rows that have all
     * their locks.
     */
    private int[] claimFree(Batch batch, int from, int to) {
      BitSet free = new BitSet();
      free.set(from, to);
      for (int table = 0; table < tables.size(); table++) {
        LongColumn rowIds = rowIdsOf(batch, table);
        int[] rows = free.stream().filter(row -> !rowIds.isNull(row)).toArray();
        BitSet got =
            context
                .transaction()
                .lockFreeRows(
                    tables.get(table),
                    Arrays.stream(rows).mapToLong(rowIds::get).toArray(),
                    plan.mode());
        for (int i = 0; i < rows.length; i++) {
          free.set(rows[i], got.get(i));
        }
      }
      return free.stream().toArray();
    }

    /** Locks a row of the input in each table; false when it is to be skipped. */
    private boolean claim(Batch batch, int row) {
      boolean wait = plan.locked() == ModifyPlan.Locked.WAIT;
      for (int i = 0; i < tables.size(); i++) {
        LongColumn rowIds = rowIdsOf(batch, i);
        if (rowIds.isNull(row)
            || context.transaction().lockRow(tables.get(i), rowIds.get(row), plan.mode(), wait)) {
          continue;
        }
        if (wait) {
          changed = tables.get(i);
          continue;
        }
        if (plan.locked() == ModifyPlan.Locked.SKIP) {
          return false;
        }
        throw new DatabaseException(
            SqlState.LOCK_NOT_AVAILABLE,
            "another transaction has locked or changed a row of " + tables.get(i).name());
      }
      return true;
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
