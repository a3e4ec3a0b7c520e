package io.phenixdb.executor.operator.modify;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.operator.WriteCounts;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes into the transaction.
 *
 * @param touched by table, the rows that the parts of a statement have changed; null if it has one
 * @param insertsLast whether its one insert is followed by nothing but the commit
 */
record DirectWriter(
    Transaction transaction,
    WriteCounts statistics,
    Triggers triggers,
    @Nullable Map<Long, RowIdTracker> touched,
    boolean insertsLast)
    implements RowWriter {
  DirectWriter(ExecutionContext context, Triggers triggers) {
    this(context, triggers, false);
  }

  DirectWriter(ExecutionContext context, Triggers triggers, boolean insertsLast) {
    this(context.transaction(), context.systemTables()::countWrites, triggers, null, insertsLast);
  }

  /** A writer for all parts of a statement. A row that one has changed is skipped by the others. */
  static DirectWriter ofParts(ExecutionContext context, Triggers triggers) {
    return new DirectWriter(
        context.transaction(),
        context.systemTables()::countWrites,
        triggers,
        new HashMap<>(),
        false);
  }

  /** A writer for which no row has been changed yet. */
  DirectWriter anew() {
    return new DirectWriter(transaction, statistics, triggers, null, false);
  }

  @Override
  public long[] insert(TableDefinition table, Batch rows) {
    long[] rowIds =
        insertsLast ? transaction.insertLast(table, rows) : transaction.insert(table, rows);
    statistics.add(table.id(), TriggerDefinition.Event.INSERT, rows.size());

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
    return touched == null
        ? new RowIdTracker()
        : touched.computeIfAbsent(table.id(), _ -> new RowIdTracker());
  }
}
