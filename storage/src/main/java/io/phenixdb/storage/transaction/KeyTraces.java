package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.function.Predicate;

/**
 * Finds what an engine has of the values of a unique key: the locks and published keys of
 * inserters, and row versions. Deleted versions count, since their rows may have moved to a shard
 * that was probed before. It never waits for a transaction. Confined to one thread.
 */
public final class KeyTraces {
  private final TransactionSystem system;
  private final long tableId;
  private final IndexColumns columns;
  private final KeyEncoder encoder = new KeyEncoder();

  /** The traces of a key of a committed table. */
  public KeyTraces(TransactionSystem system, TableDefinition table, int key) {
    this.system = system;
    this.tableId = table.id();
    this.columns = new IndexColumns(table, table.key(key).columns());
  }

  /** Whether any of some values may have one. */
  public boolean existFor(Batch values) {
    return existFor(values, system.locks()::isTaken);
  }

  /** An inserter keeps its lock until its row is in the index, so the locks are read first. */
  boolean existFor(Batch values, Predicate<Claim> isLocked) {
    ColumnVector[] key = TransactionReader.columns(values);
    for (int row = 0; row < values.size(); row++) {
      if (!ForeignKeys.anyNull(key, row)
          && isLocked.test(KeyClaims.insertion(tableId, columns, key, row, encoder))) {
        return true;
      }
    }
    for (PublishedKeys published : system.openKeys(tableId).inserted) {
      if (published.isOver(tableId, columns) && published.hasAny(key, 0, values.size())) {
        return true;
      }
    }
    if (!(system.state().table(tableId) instanceof TableStore store
        && store.keys().find(columns) instanceof StoredIndex versions)) {
      return true;
    }
    for (int row = 0; row < values.size(); row++) {
      if (versions.index().find(key, row, encoder, _ -> true) != 0) {
        return true;
      }
    }
    return false;
  }
}
