package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.delta.OriginColumns;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.ColumnSelection;
import io.phenixdb.storage.table.LocatedRows;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.transaction.journal.FedTable;
import io.phenixdb.storage.transaction.journal.FedTable.Batches;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Completes the effects of a commit by the rows that it removed, as they were: they are still in
 * their table as long as a snapshot from before the commit is pinned. Stateless.
 */
final class RemovedRows {
  private static final int BATCH_ROWS = 4096;

  /** So few rows are read at once, which costs a small commit less than reading them on demand. */
  private static final int FEW_ROWS = 16;

  private RemovedRows() {}

  /**
   * Whether the changes that a recovered commit made to a table are known. Compaction must have
   * left the removed rows, and the commit must not share values, as it may while there is no change
   * feed.
   */
  static boolean areKnown(DatabaseState state, TableEffects effects) {
    if (effects.inserted().stream().anyMatch(rows -> OriginColumns.areAmong(rows.columnIds()))) {
      return false;
    }
    TableStore store = state.table(effects.tableId());
    return store == null
        || batches(effects.ended())
            .flatMapToLong(Arrays::stream)
            .allMatch(rowId -> store.find(rowId) != null);
  }

  /** The changes of a table that still exists. */
  static FedTable changes(DatabaseState state, TableDefinition table, TableEffects effects) {
    TableStore store = state.table(table.id());
    Batches removed =
        store == null
            ? new Batches(0, List.of())
            : read(store, ColumnSelection.all(table), effects.ended());
    List<InsertedRows> inserted = effects.inserted();
    Batches added =
        new Batches(
            inserted.size(),
            new AbstractList<ChangedRows>() {
              @Override
              public ChangedRows get(int index) {
                return new ChangedRows(inserted.get(index).columnIds(), inserted.get(index).rows());
              }

              @Override
              public int size() {
                return inserted.size();
              }
            });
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

  /** The sizes of the batches are fixed first: estimates change when rows move to other blocks. */
  static Batches read(TableStore store, ColumnSelection all, EndedRows ended) {
    if (ended.count() <= FEW_ROWS) {
      List<ChangedRows> batches = new ArrayList<>();
      for (long[] rowIds : ended) {
        LocatedRows.of(store, rowIds)
            .split(all)
            .forEach(rows -> batches.add(new ChangedRows(all.ids(), rows.read(all))));
      }
      return new Batches(batches.size(), batches);
    }
    int[] sizes =
        batches(ended)
            .flatMap(rowIds -> LocatedRows.of(store, rowIds).split(all).stream())
            .mapToInt(rows -> rows.rowIds().length)
            .toArray();
    return new Batches(
        sizes.length,
        () -> {
          PrimitiveIterator.OfLong ids = batches(ended).flatMapToLong(Arrays::stream).iterator();
          return Arrays.stream(sizes)
              .mapToObj(size -> LongStream.range(0, size).map(_ -> ids.nextLong()).toArray())
              .map(rowIds -> new ChangedRows(all.ids(), LocatedRows.of(store, rowIds).read(all)))
              .iterator();
        });
  }
}
