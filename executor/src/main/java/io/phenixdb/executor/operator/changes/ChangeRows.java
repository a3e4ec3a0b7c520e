package io.phenixdb.executor.operator.changes;

import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.changes.ChangePairs.Change;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.EventJournal.TableChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Gathers changes as rows. A row removed and one added by the same commit with the same primary key
 * are an update; without a primary key they are a delete and an insert. Dropped columns are left
 * out, and columns that were added later are NULL. Confined to one thread.
 */
final class ChangeRows {

  private static final int COUNTER_BITS = 20;

  private final TableDefinition table;
  private final PhysicalPlan.Changes plan;
  private final TextOutput output;
  private final ExecutionContext context;
  private final ColumnBuilder change = new ColumnBuilder(DataType.VARCHAR);
  private final ColumnBuilder committedAt = new ColumnBuilder(DataType.TIMESTAMP);
  private final ColumnBuilder commitId = new ColumnBuilder(DataType.BIGINT);
  private final List<ColumnBuilder> values = new ArrayList<>();
  private final List<ColumnBuilder> columns =
      new ArrayList<>(List.of(change, committedAt, commitId));
  private final MaterializedRows gathered;

  ChangeRows(PhysicalPlan.Changes plan, ExecutionContext context) {
    this.table = plan.table();
    this.plan = plan;
    this.context = context;
    this.output = TextOutput.postgres(context.zone());
    List<DataType> types =
        plan.asJson()
            ? List.of(DataType.VARCHAR, DataType.VARCHAR, DataType.JSON, DataType.JSON)
            : table.columns().stream().map(ColumnDefinition::type).toList();
    types.forEach(type -> values.add(new ColumnBuilder(type)));
    columns.addAll(values);
    this.gathered =
        new MaterializedRows(plan, columns.stream().map(ColumnBuilder::type).toList(), context);
  }

  void add(TableDefinition source, long logIndex, long timestamp, TableChanges changes) {
    long micros = DateTimes.toLocal((timestamp >> COUNTER_BITS) * 1_000, context.zone());
    Consumer<Change> appendValues =
        plan.asJson() ? pair -> appendJson(source, pair) : columnAppender(source);
    new ChangePairs(
            plan,
            source,
            ChangePairs.primaryKey(source),
            removed -> plan.asJson() ? removed.json(source, output) : null,
            context)
        .forEach(
            changes,
            pair -> {
              change.appendString(pair.kind().name());
              committedAt.appendLong(micros);
              commitId.appendLong(logIndex);
              appendValues.accept(pair);
              if (isBatchFull()) {
                context.checkCancelled();
                flush();
              }
            });
  }

  private boolean isBatchFull() {
    long bytes = 0;
    for (ColumnBuilder column : values) {
      bytes += column.sizeBytes();
    }
    return change.size() == Batch.TARGET_ROWS || bytes >= Batch.TARGET_BYTES;
  }

  private void flush() {
    int size = change.size();
    gathered.add(
        Batch.of(size, columns.stream().map(ColumnBuilder::build).toArray(ColumnVector[]::new)));
  }

  private void appendJson(TableDefinition source, Change pair) {
    values.get(0).appendString(source.name().schema());
    values.get(1).appendString(source.name().name());
    values.get(2).appendStringOrNull(pair.before());
    values
        .get(3)
        .appendStringOrNull(
            pair.kind() == ChangePairs.Kind.DELETE ? null : pair.row().json(source, output));
  }

  private Consumer<Change> columnAppender(TableDefinition source) {
    int[] ordinals = IntStream.range(0, values.size()).map(i -> ordinalIn(source, i)).toArray();
    return pair -> {
      ChangedRow row = pair.row();
      for (int i = 0; i < ordinals.length; i++) {
        ColumnVector column = ordinals[i] < 0 ? null : row.columns()[ordinals[i]];
        if (column == null) {
          values.get(i).appendNull();
        } else {
          values.get(i).appendFrom(column, row.index());
        }
      }
    };
  }

  private int ordinalIn(TableDefinition source, int ordinal) {
    if (source.id() == table.id()) {
      return ordinal;
    }
    ColumnDefinition column = table.columns().get(ordinal);
    return column.isHidden() ? -1 : source.columnOrdinal(column.name());
  }

  long count() {
    return gathered.size() + change.size();
  }

  /** All changes. Closing the cursor frees them. */
  BatchCursor finish() {
    flush();
    return Cursors.closing(gathered.read(), gathered::close);
  }
}
