package io.phenixdb.storage.database;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.SameValues;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.effects.EndedRows;
import io.phenixdb.storage.effects.TableEffects;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.journal.FedTable;
import io.phenixdb.storage.journal.FedTable.Batches;
import io.phenixdb.storage.state.DatabaseState;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.RowBlock;
import io.phenixdb.storage.table.TableStore;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Completes the effects of a commit by the rows that it removed, as they were: they are still in
 * their table as long as a snapshot from before the commit is pinned. Stateless.
 */
final class RemovedRows {
  private static final int BATCH_ROWS = 4096;

  private RemovedRows() {}

  /** The changes of a table that still exists. */
  static FedTable changes(DatabaseState state, TableDefinition table, TableEffects effects) {
    TableStore store = state.table(table.id());
    Batches removed =
        store == null
            ? new Batches(0, List.of())
            : new Batches(
                batches(effects.ended()).count(),
                () ->
                    batches(effects.ended()).map(rowIds -> read(store, table, rowIds)).iterator());
    Batches added =
        new Batches(
            effects.inserted().size(),
            () ->
                effects.inserted().stream()
                    .map(rows -> new ChangedRows(rows.columnIds(), rows.rows()))
                    .iterator());
    return new FedTable(table.id(), removed, added);
  }

  /**
   * Whether a commit only wrote rows again with the values that users see unchanged, as the
   * creation of an index over an expression and the validation of a constraint do.
   */
  static boolean areWrittenAgain(FedTable changes, TableDefinition table) {
    Iterator<ChangedRows> added = changes.added().rows().iterator();
    ChangedRows current = null;
    int next = 0;
    for (ChangedRows removed : changes.removed().rows()) {
      for (int row = 0; row < removed.rows().size(); row++) {
        while (current == null || next == current.rows().size()) {
          if (!added.hasNext()) {
            return false;
          }
          current = added.next();
          next = 0;
        }
        if (!looksSame(table, removed, row, current, next++)) {
          return false;
        }
      }
    }
    return current != null && next == current.rows().size() && !added.hasNext();
  }

  /** The removed rows have the columns of the table in their order. */
  private static boolean looksSame(
      TableDefinition table, ChangedRows removed, int row, ChangedRows added, int other) {
    int[] ids = added.columnIds();
    for (int i = 0; i < ids.length; i++) {
      int ordinal = table.ordinalOf(ids[i]);
      if (ordinal >= 0
          && !table.columns().get(ordinal).isHidden()
          && !SameValues.at(removed.rows().column(ordinal), row, added.rows().column(i), other)) {
        return false;
      }
    }
    return true;
  }

  private static Stream<long[]> batches(EndedRows ended) {
    return StreamSupport.stream(ended.spliterator(), false)
        .flatMap(piece ->
            IntStream.range(0, Math.ceilDiv(piece.length, BATCH_ROWS))
                .mapToObj(batch ->
                    Arrays.copyOfRange(
                        piece,
                        batch * BATCH_ROWS,
                        Math.min(piece.length, (batch + 1) * BATCH_ROWS))));
  }

  private static ChangedRows read(TableStore store, TableDefinition table, long[] rowIds) {
    ColumnSelection all = ColumnSelection.all(table);
    RowBlock[] blocks = new RowBlock[rowIds.length];
    int[] offsets = new int[rowIds.length];
    for (int i = 0; i < rowIds.length; i++) {
      TableStore.Place place = store.place(rowIds[i]);
      blocks[i] = place.block();
      offsets[i] = place.offset();
    }
    Batch rows = all.gather(blocks, offsets, rowIds, rowIds.length);
    return new ChangedRows(all.ids(), rows);
  }
}
