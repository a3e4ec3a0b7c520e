package io.phenixdb.executor.modify;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.planner.physical.ModifyPlan;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.LongColumn;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.read.ScanStatistics;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * SELECT ... FOR UPDATE: locks rows and writes them as they are, so that whoever has read them
 * before conflicts. FOR SHARE locks them for sharing and writes nothing. Reads no further than it
 * locks.
 */
public final class LockModification extends Modification {
  private static final BitSet NOTHING = new BitSet();

  private final ModifyPlan.Lock plan;
  private final List<TableDefinition> tables;
  private final @Nullable Evaluator limit;
  private final @Nullable Evaluator offset;

  /** A lock over the input that its plan describes. */
  public LockModification(
      ModifyPlan.Lock plan,
      Operator input,
      RowEvaluators evaluators,
      @Nullable Evaluator limit,
      @Nullable Evaluator offset) {
    super(plan, input, evaluators, true);
    this.plan = plan;
    this.tables = plan.joined().isEmpty() ? List.of(plan.table()) : plan.joined();
    this.limit = limit;
    this.offset = offset;
  }

  @Override
  Run start(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
    return new LockRun(context, output, writer);
  }

  private final class LockRun implements Run {
    private final ExecutionContext context;
    private final RowEvaluators.Output output;
    private final RowWriter writer;
    private final List<Batch> locked = new ArrayList<>();
    private long left;
    private long skipped;
    private long count;

    LockRun(ExecutionContext context, RowEvaluators.Output output, RowWriter writer) {
      this.context = context;
      this.output = output;
      this.writer = writer;
      this.left = RowCount.limit(limit, context, Long.MAX_VALUE);
      this.skipped = RowCount.offset(offset, context);
    }

    @Override
    public boolean isDone() {
      return left == 0;
    }

    @Override
    public void add(Batch batch) {
      int[] positions = new int[batch.size()];
      int taken = 0;
      for (int i = 0; i < batch.size() && left > 0; i++) {
        if (!claim(batch, i)) {
          continue;
        }
        if (skipped > 0) {
          skipped--;
          continue;
        }
        positions[taken++] = i;
        left--;
      }
      if (taken > 0) {
        locked.add(batch.select(positions, taken));
        count += taken;
      }
    }

    private LongColumn rowIdsOf(Batch batch, int table) {
      return (LongColumn)
          batch.column(plan.joined().isEmpty() ? 0 : batch.width() - tables.size() + table);
    }

    /** Locks a row of the input in each table; false when it is to be skipped. */
    private boolean claim(Batch batch, int row) {
      boolean wait = plan.locked() == ModifyPlan.Locked.WAIT;
      for (int i = 0; i < tables.size(); i++) {
        LongColumn rowIds = rowIdsOf(batch, i);
        // After a wait the row may have changed, which the write reports.
        if (rowIds.isNull(row)
            || context.transaction().claim(tables.get(i), rowIds.get(row), plan.strength(), wait)
            || wait) {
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

    /** Writes or shares the rows of a join. Each is taken once, however often the result has it. */
    private void finishJoined() {
      Map<Long, Set<Long>> seen = new HashMap<>();
      for (Batch rows : locked) {
        for (int i = 0; i < tables.size(); i++) {
          TableDefinition table = tables.get(i);
          LongColumn column = rowIdsOf(rows, i);
          long[] rowIds =
              IntStream.range(0, rows.size())
                  .filter(row -> !column.isNull(row))
                  .mapToLong(column::get)
                  .filter(seen.computeIfAbsent(table.id(), _ -> new HashSet<>())::add)
                  .toArray();
          int[] all = IntStream.range(0, table.columns().size()).toArray();
          if (rowIds.length > 0) {
            hold(
                table,
                rowIds,
                () ->
                    context
                        .transaction()
                        .read(table)
                        .fetch(rowIds, rowIds.length, all, new ScanStatistics()));
          }
        }
        output.add(rows);
      }
    }

    private void hold(TableDefinition table, long[] rowIds, Supplier<Batch> values) {
      if (plan.strength() == LockStrength.SHARED || plan.keepsRowIds()) {
        context.transaction().share(table, rowIds);
      } else {
        writer.update(table, rowIds, values.get(), NOTHING);
      }
    }

    /** Writes once all is read: the statement must not meet its own rows. */
    @Override
    public void finish() {
      if (!plan.joined().isEmpty()) {
        finishJoined();
        return;
      }
      for (Batch rows : locked) {
        Batch values = columns(rows, 1, evaluators.table().columns().size());
        hold(evaluators.table(), rowIds(rowIdsOf(rows, 0)), () -> values);
        output.add(values);
      }
    }

    @Override
    public long updateCount() {
      return count;
    }
  }
}
