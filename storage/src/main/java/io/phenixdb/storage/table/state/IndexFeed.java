package io.phenixdb.storage.table.state;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.engine.spi.RowPredicate;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.LocatedRows;
import io.phenixdb.storage.table.TableScan;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.VisibleRows;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/** Reads the rows of a table that a timestamp sees, for a derived index. */
record IndexFeed(DerivedIndex index, TableStore store, TableDefinition table, long timestamp) {
  /**
   * Gives the index its rows from a row id on.
   *
   * @param read is told how many rows were examined
   */
  void from(long firstRowId, LongConsumer read) {
    List<DataType> types = table.columns().stream().map(ColumnDefinition::type).toList();
    int[] wanted =
        IntStream.range(0, types.size())
            .filter(column -> index.reads(table.id(), column))
            .toArray();
    BiConsumer<long[], Batch> receiver =
        (rowIds, rows) ->
            index.rowsCommitted(table.id(), rowIds, NullColumns.around(types, wanted, rows));
    if (!(index.predicate() instanceof RowPredicate predicate)) {
      scan(wanted, firstRowId, read, receiver);
      return;
    }
    // A partial index fetches its own rows, so that many of them do not each read every vector.
    ColumnSelection selection = ColumnSelection.of(table, wanted);
    matching(
        predicate,
        firstRowId,
        read,
        rowIds -> {
          for (LocatedRows rows : LocatedRows.of(store, rowIds).split(selection)) {
            receiver.accept(rows.rowIds(), rows.read(selection));
          }
        });
  }

  /** The ids of the index's rows before a limit. */
  RowIdSet standing(long rowIdLimit) {
    if (!(index.predicate() instanceof RowPredicate predicate)) {
      return VisibleRows.of(store, rowIdLimit, timestamp);
    }
    RowIdSet rows = new RowIdSet();
    matching(
        predicate,
        1,
        _ -> {},
        rowIds -> Arrays.stream(rowIds).filter(rowId -> rowId < rowIdLimit).forEach(rows::add));
    return rows;
  }

  private void matching(
      RowPredicate predicate, long firstRowId, LongConsumer read, Consumer<long[]> receiver) {
    int[] keys = predicate.columns().stream().mapToInt(Integer::intValue).toArray();
    scan(
        keys,
        firstRowId,
        read,
        (rowIds, rows) -> {
          int[] positions = new int[rows.size()];
          int count = predicate.select(rows, positions);
          if (count > 0) {
            receiver.accept(
                Arrays.stream(positions, 0, count).mapToLong(row -> rowIds[row]).toArray());
          }
        });
  }

  private void scan(
      int[] wanted, long firstRowId, LongConsumer read, BiConsumer<long[], Batch> receiver) {
    int[] columns = Arrays.copyOf(wanted, wanted.length + 1);
    columns[wanted.length] = ScanRequest.ROW_ID;
    try (BatchCursor cursor =
        new TableScan(
                store,
                table,
                ColumnSelection.of(table, columns),
                timestamp,
                null,
                new ScanRequest(columns, List.of(), EnumSet.allOf(Tier.class)),
                new ScanStatistics())
            .from(firstRowId)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        LongColumn rowIds = (LongColumn) batch.column(wanted.length);
        receiver.accept(Arrays.copyOf(rowIds.values(), batch.size()), batch);
        read.accept(batch.size());
      }
    }
  }
}
