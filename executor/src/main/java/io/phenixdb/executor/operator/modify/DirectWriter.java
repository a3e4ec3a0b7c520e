package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.operator.WriteCounts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Writes into the transaction at once: for a statement that changes one table.
 *
 * @param insertsLast whether its one insert is followed by nothing but the commit
 */
record DirectWriter(
    Transaction transaction, WriteCounts statistics, Triggers triggers, boolean insertsLast)
    implements RowWriter {
  DirectWriter(ExecutionContext context, Triggers triggers) {
    this(context, triggers, false);
  }

  DirectWriter(ExecutionContext context, Triggers triggers, boolean insertsLast) {
    this(context.transaction(), context.systemTables()::countWrites, triggers, insertsLast);
  }

  @Override
  public long[] insert(TableDefinition table, Batch rows) {
    long[] rowIds =
        insertsLast ? transaction.insertLast(table, rows) : transaction.insert(table, rows);
    statistics.add(table.id(), TriggerDefinition.Event.INSERT, rows.size());
    triggers.inserted(table, rows);
    return rowIds;
  }

  @Override
  public long[] update(TableDefinition table, long[] rowIds, Batch rows, @Nullable BitSet changed) {
    statistics.add(table.id(), TriggerDefinition.Event.UPDATE, rowIds.length);
    return changed == null
        ? transaction.update(table, rowIds, rows)
        : transaction.update(table, rowIds, rows, changed);
  }

  @Override
  public void delete(TableDefinition table, long[] rowIds) {
    statistics.add(table.id(), TriggerDefinition.Event.DELETE, rowIds.length);
    transaction.delete(table, rowIds, rowIds.length);
  }

  @Override
  public RowIdTracker touched(TableDefinition table) {
    return new RowIdTracker();
  }
}
