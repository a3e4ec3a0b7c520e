package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.delta.DeltaChunk;
import io.phenixdb.storage.delta.StoredColumns;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.EndedRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns write sets into the effects of commits, and reserves their row ids. Guarded by the
 * sequencer's lock.
 */
final class EffectsBuilder {
  /** Rows from which on a transaction's rows begin a new chunk of the table. */
  static final int MIN_ALIGNED_ROWS = 4 * DeltaChunk.ROWS;

  private final DatabaseState state;
  private final LongAdder inserted = new LongAdder();
  private final LongAdder ended = new LongAdder();

  EffectsBuilder(DatabaseState state) {
    this.state = state;
  }

  CommitEffects effects(EngineTransaction transaction, long timestamp, BulkCommit bulk) {
    WriteSet writes = transaction.writeSet();
    for (CatalogChange change : writes.catalogChanges()) {
      if (change instanceof CatalogChange.AlterTable alter
          && state.table(alter.table().id()) instanceof TableStore altered) {
        altered.alignRowIds(); // Rows of one chunk have the same columns.
      }
    }
    CommitTimes times = new CommitTimes(writes.catalog(), timestamp);
    List<TableEffects> tables = new ArrayList<>(writes.tables().size());
    for (TableWriteSet own : writes.tables()) {
      TableDefinition table = writes.catalog().table(own.tableId());
      if (table != null && !own.untouched()) {
        tables.add(tableEffects(own, table, times, bulk));
      }
    }
    long version = state.published().catalog().version();
    return new CommitEffects(
        transaction.id(),
        timestamp,
        writes.hasCatalogChanges() ? version + 1 : version,
        writes.catalogChanges(),
        transaction.sequences().advances(),
        tables.size() == 1 ? List.of(tables.getFirst()) : tables);
  }

  private TableEffects tableEffects(
      TableWriteSet own, TableDefinition table, CommitTimes times, BulkCommit bulk) {
    TableStore store = state.table(own.tableId());
    // A table of this very transaction: nobody else can reserve ids in it.
    TableStore reserving = store == null ? new TableStore(own.tableId()) : store;
    InsertedRows lone = own.commitLoneRow(table, reserving);
    List<InsertedRows> rows =
        lone == null
            ? insertedRows(own, table, reserving, added -> times.in(added, table))
            : List.of(times.in(lone, table));
    inserted.add(own.standingCount());
    ended.add(own.endedCount());
    return new TableEffects(
        own.tableId(), own.endedRows(), rows, keySchema(table), bulk.early(own.tableId()));
  }

  /**
   * The same batches of new rows as in the commit, with provisional ids and without its time. Needs
   * no lock.
   */
  static TableEffects draft(TableWriteSet own, TableDefinition table) {
    return new TableEffects(
        own.tableId(),
        EndedRows.NONE,
        insertedRows(own, table, new TableStore(own.tableId()), UnaryOperator.identity()),
        keySchema(table),
        null);
  }

  /** The default schema has no encryption key of its own. */
  private static String keySchema(TableDefinition table) {
    String schema = table.name().schema();
    return schema.equals(Catalog.DEFAULT_SCHEMA) ? "" : schema;
  }

  private static List<InsertedRows> insertedRows(
      TableWriteSet own,
      TableDefinition table,
      TableStore reserving,
      UnaryOperator<InsertedRows> stamp) {
    List<InsertedRows> rows = new ArrayList<>(own.chunkCount());
    if (own.standingCount() >= MIN_ALIGNED_ROWS) {
      // Full chunks of the transaction become chunks of the table as they are.
      reserving.alignRowIds();
    }
    for (int i = 0; i < own.chunkCount(); i++) {
      InsertedRows added = insertedRows(own, i, table, reserving);
      if (added != null) {
        rows.add(stamp.apply(added));
      }
    }
    return rows;
  }

  private static @Nullable InsertedRows insertedRows(
      TableWriteSet own, int chunk, TableDefinition table, TableStore reserving) {
    StoredColumns file = own.stored(chunk, table);
    if (file != null) {
      int count = own.standingCount(chunk);
      reserving.alignRowIds(); // A chunk in a file is one of the table, however few its rows.
      long first = reserving.reserveRowIds(count, 0);
      reserving.alignRowIds();
      return count == 0
          ? null
          : new InsertedRows(first, count, file, () -> own.standingPositions(chunk));
    }
    NewVersions standing = own.standingRows(chunk, table);
    if (standing == null) {
      return null;
    }
    int count = standing.rows();
    long bytes = standing.storedBytes(0, count) + own.sharedBytes(chunk);
    long first = reserving.reserveRowIds(count, bytes);
    long[] rowIds = new long[count];
    for (int row = 0; row < count; row++) {
      rowIds[row] = first + row;
    }
    return new InsertedRows(
        rowIds, standing.columnIds(), Batch.of(count, standing.columns()), true);
  }

  long rowsInserted() {
    return inserted.sum();
  }

  long rowsDeleted() {
    return ended.sum();
  }
}
