package io.phenixdb.executor.operator.modify;

import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * One run of DELETE HISTORY or INSERT HISTORY, which also moves the time from which on the history
 * is complete: behind the deleted versions, or back to the first loaded one.
 */
final class HistoryRun implements Modification.Run {
  private final ModifyPlan.OfTable plan;
  private final TableDefinition owner;
  private final Transaction transaction;
  private final RowWriter writer;
  private final SystemVersioning versioning;
  private long since;
  private long count;

  /** A run on the history of a table. */
  HistoryRun(
      ModifyPlan.OfTable plan, TableDefinition owner, Transaction transaction, RowWriter writer) {
    this.plan = plan;
    this.owner = owner;
    this.transaction = transaction;
    this.writer = writer;
    this.versioning = Objects.requireNonNull(owner.versioning());
    this.since = versioning.recordedStart();
  }

  @Override
  public void add(Batch rows) {
    if (plan instanceof ModifyPlan.Insert) {
      writer.insert(plan.table(), rows);
      count += rows.size();
      since = values(rows, owner.ordinalOf(versioning.startColumnId())).reduce(since, Math::min);
      return;
    }
    long[] rowIds = values(rows, 0).toArray();
    if (rowIds.length > 0) {
      writer.delete(plan.table(), rowIds);
    }
    count += rowIds.length;
    since = values(rows, 1).reduce(since, Math::max);
  }

  /** The values of a column that are not NULL. */
  private static LongStream values(Batch rows, int ordinal) {
    LongColumn column = (LongColumn) rows.column(ordinal);
    return IntStream.range(0, rows.size())
        .filter(row -> !column.isNull(row))
        .mapToLong(column::get);
  }

  @Override
  public void finish() {
    if (since != versioning.recordedStart()) {
      transaction.change(new CatalogChange.AlterTable(owner.withHistorySince(since)));
    }
  }

  @Override
  public long updateCount() {
    return count;
  }
}
