package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.TableScan;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.journal.FedTable;
import io.phenixdb.storage.transaction.journal.FedTable.Batches;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The visible columns that a commit adds to a table, if patches have given them values. The commit
 * has no row versions for them, but the change feed reports an update of every row. A snapshot
 * before the commit must be pinned.
 *
 * @param timestamp of the commit
 */
record FilledColumns(
    TableStore store, TableDefinition table, List<Integer> ordinals, long timestamp) {
  /**
   * The effects of a commit on rows, and empty ones for the other tables that it alters or
   * truncates.
   */
  static Collection<TableEffects> tablesOf(CommitEffects effects) {
    if (effects.catalogChanges().isEmpty()) {
      return effects.tables();
    }
    Map<Long, TableEffects> tables = new LinkedHashMap<>();
    effects.tables().forEach(table -> tables.put(table.tableId(), table));
    for (CatalogChange change : effects.catalogChanges()) {
      Long tableId =
          change instanceof CatalogChange.AlterTable alter
              ? Long.valueOf(alter.table().id())
              : ReplicationChange.truncatedTable(change);
      if (tableId != null) {
        tables.computeIfAbsent(tableId, id -> new TableEffects(id, EndedRows.NONE, List.of()));
      }
    }
    return tables.values();
  }

  /** Null unless an older row has a value in a new column. */
  static @Nullable FilledColumns find(
      DatabaseState state,
      @Nullable TableDefinition before,
      TableDefinition after,
      long timestamp) {
    if (before == null || !(state.table(after.id()) instanceof TableStore store)) {
      return null;
    }
    List<Integer> added =
        after.columns().stream()
            .filter(column ->
                !column.isHidden() && column.initial() == null && before.ordinalOf(column.id()) < 0)
            .map(column -> after.ordinalOf(column.id()))
            .toList();
    FilledColumns filled = new FilledColumns(store, after, added, timestamp);
    return added.stream().anyMatch(filled::hasValue) ? filled : null;
  }

  private TableScan olderRows(int column) {
    ScanRequest request = ScanRequest.of(column);
    return new TableScan(
        store,
        table,
        ColumnSelection.of(table, request.columns()),
        timestamp - 1,
        null,
        request,
        new ScanStatistics());
  }

  private boolean hasValue(int ordinal) {
    try (TableScan scan = olderRows(ordinal)) {
      while (scan.next() instanceof Batch rows) {
        if (!IntStream.range(0, rows.size()).allMatch(rows.column(0)::isNull)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The rows that the commit has written, and an update of each other row. */
  FedTable asUpdates(FedTable written) {
    RowIdSet others = new RowIdSet();
    try (TableScan scan = olderRows(ScanRequest.ROW_ID)) {
      while (scan.next() instanceof Batch rows) {
        Arrays.stream(((LongColumn) rows.column(0)).values(), 0, rows.size())
            .filter(rowId -> store.end(rowId) > timestamp)
            .forEach(others::add);
      }
    }
    Batches updated = RemovedRows.read(store, ColumnSelection.all(table), EndedRows.of(others));
    return new FedTable(
        table.id(),
        join(updated, written.removed(), this::withoutValues),
        join(updated, written.added(), rows -> rows));
  }

  private ChangedRows withoutValues(ChangedRows changed) {
    Batch rows = changed.rows();
    ColumnVector[] columns = new ColumnVector[rows.width()];
    Arrays.setAll(
        columns,
        i ->
            ordinals.contains(i)
                ? NullColumns.of(rows.column(i).type(), rows.size())
                : rows.column(i));
    return new ChangedRows(changed.columnIds(), Batch.of(rows.size(), columns));
  }

  private static Batches join(Batches first, Batches second, UnaryOperator<ChangedRows> change) {
    return new Batches(
        first.count() + second.count(),
        () -> Stream.concat(stream(first), stream(second)).map(change).iterator());
  }

  private static Stream<ChangedRows> stream(Batches batches) {
    return StreamSupport.stream(batches.rows().spliterator(), false);
  }
}
