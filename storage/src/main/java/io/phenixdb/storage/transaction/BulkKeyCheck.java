package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Validates the unique keys of a large commit before it enters the sequencer. There, only the rows
 * that others have committed since are checked. Confined to the commit.
 *
 * @param below no row with a smaller id has one of the keys
 */
record BulkKeyCheck(TableStore store, TableWriteSet own, TableDefinition table, long below) {
  /** Whether a later row may have one of the keys. No commit of the table may be in flight. */
  boolean mayBeOutdated() {
    long settled = store.settledBelow();
    if (settled - below > own.standingCount()) {
      return true;
    }
    KeyEncoder encoder = new KeyEncoder();
    for (KeyDefinition key : table.keys()) {
      IndexColumns columns = new IndexColumns(table, key.columns());
      for (long rowId = below; rowId < settled; rowId++) {
        if (store.standing(rowId)
            && store.find(rowId) instanceof TableStore.Place(var block, int offset)
            && own.hasKey(columns, columns.readRow(block, offset), 0, encoder)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Does the long part. Returns null if a committed row has one of the keys. */
  static @Nullable BulkKeyCheck run(
      TransactionView transaction, TableStore store, TableWriteSet own, TableDefinition table) {
    for (KeyDefinition key : table.keys()) {
      var _ = own.index(new IndexColumns(table, key.columns()));
    }
    BulkKeyCheck check = new BulkKeyCheck(store, own, table, store.settledBelow());
    for (KeyDefinition key : table.keys()) {
      if (transaction.index(store, new IndexColumns(table, key.columns()))
              instanceof StoredIndex index
          && check.isAnyIn(index, key)) {
        return null;
      }
    }
    return check;
  }

  private boolean isAnyIn(StoredIndex index, KeyDefinition key) {
    KeyEncoder encoder = new KeyEncoder();
    LongPredicate stands = rowId -> store.standing(rowId) && !own.hasEnded(rowId);
    for (int chunk = 0; chunk < own.chunkCount(); chunk++) {
      if (own.standingValues(chunk, table, UniqueKeys.ordinals(key)) instanceof Batch rows) {
        ColumnVector[] values = rows.columns();
        for (int row = 0; row < rows.size(); row++) {
          if (index.index().find(values, row, encoder, stands) != 0) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
