package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Some rows of a table, whose unique keys are read when they are first needed. Used for one
 * operation.
 */
final class RowKeys {
  final TableDefinition table;
  private final TransactionView transaction;
  private final long[] rowIds;
  private final int count;
  private @Nullable List<Key> keys;

  /** A key that foreign keys can refer to, with its values in the rows. */
  record Key(LatestRows rows, ColumnVector[] values) {}

  RowKeys(TransactionView transaction, TableDefinition table, long[] rowIds, int count) {
    this.transaction = transaction;
    this.table = table;
    this.rowIds = rowIds;
    this.count = count;
  }

  /** Another row of the table. */
  RowKeys other(long rowId) {
    return new RowKeys(transaction, table, new long[] {rowId}, 1);
  }

  boolean isOwn(int row) {
    return rowIds[row] < 0;
  }

  Claim claim(int row) {
    return new Claim(table.id(), rowIds[row]);
  }

  /** The keys in which a row has no NULL. */
  List<Key> of(int row) {
    if (keys == null) {
      keys = new ArrayList<>(table.keyCount());
      for (int key = 0; key < table.keyCount(); key++) {
        if (UniqueKeys.isReferenceable(table, table.key(key))) {
          keys.add(read(key));
        }
      }
    }
    List<Key> complete = new ArrayList<>(keys);
    complete.removeIf(key -> ForeignKeys.anyNull(key.values, row));
    return complete;
  }

  private Key read(int key) {
    Batch values =
        transaction
            .reader(table)
            .peek(
                rowIds, count, ForeignKeys.toArray(table.key(key).columns()), new ScanStatistics());
    return new Key(LatestRows.byKey(transaction, table, key), TransactionReader.columns(values));
  }

  /** The newest version of a row that was replaced, if one of its keys is unchanged; else 0. */
  long successor(int row) {
    for (Key key : of(row)) {
      long found = key.rows.find(key.values, row);
      if (found > rowIds[row]) {
        return found;
      }
    }
    return 0;
  }

  /** The committed row that an own row has replaced without changing its keys, or 0. */
  long predecessor(int row) {
    if (transaction.writeSet().find(table.id()) instanceof TableWriteSet own
        && own.endedCount() > 0
        && !of(row).isEmpty()) {
      Key key = of(row).getFirst();
      return key.rows.findEnded(key.values, row);
    }
    return 0;
  }
}
