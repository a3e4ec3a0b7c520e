package io.phenixdb.storage.database;

import io.phenixdb.storage.batch.Batch;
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
   * creation of an index over an expression and the validation of a constraint do. They write in
   * the order of a scan, which need not be that of the row ids.
   */
  static boolean areWrittenAgain(FedTable changes, TableDefinition table) {
    if (changes.removed().count() == 0 || changes.added().count() == 0) {
      return false;
    }
    int[] ids = changes.added().rows().iterator().next().columnIds();
    int[] visible =
        IntStream.range(0, ids.length)
            .filter(i -> table.ordinalOf(ids[i]) >= 0)
            .filter(i -> !table.columns().get(table.ordinalOf(ids[i])).isHidden())
            .toArray();
    RowsDigest added = new RowsDigest();
    for (ChangedRows batch : changes.added().rows()) {
      if (!Arrays.equals(ids, batch.columnIds())) {
        return false;
      }
      added.add(batch.rows(), visible);
    }
    int[] ordinals = Arrays.stream(visible).map(i -> table.ordinalOf(ids[i])).toArray();
    RowsDigest removed = new RowsDigest();
    changes.removed().rows().forEach(batch -> removed.add(batch.rows(), ordinals));
    return removed.matches(added);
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
