package io.phenixdb.storage.transaction;

import io.phenixdb.storage.batch.ColumnVector;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.key.KeyEncoder;
import io.phenixdb.storage.lock.Claim;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.type.DataType;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Locks the unique keys that an open transaction brings: who inserts one of them too waits, and
 * learns from the committed rows what became of it. Confined to the transaction's thread.
 *
 * <p>Of many rows at once the keys are not locked, for they would take more memory than the rows:
 * there the commit decides.
 */
final class KeyLocks {
  private static final int MAX_ROWS = 16;

  private final TransactionLocks locks;

  KeyLocks(TransactionLocks locks) {
    this.locks = locks;
  }

  /**
   * Locks the keys of rows that are about to be appended.
   *
   * @param changed ordinals of columns that may differ from those of replaced rows; null for all
   */
  void take(TableDefinition table, ColumnVector[] columns, int rows, @Nullable BitSet changed) {
    if (rows > MAX_ROWS || !locks.areForKeys()) {
      return;
    }
    for (int i = 0; i < table.keyCount(); i++) {
      KeyDefinition key = table.key(i);
      if (UniqueKeys.mayBeNew(key, changed)) {
        ColumnVector[] values = UniqueKeys.keyColumns(columns, key.columns());
        List<DataType> types = new IndexColumns(table, key.columns()).types();
        KeyEncoder encoder = new KeyEncoder();
        for (int row = 0; row < rows; row++) {
          if (encoder.encode(types, values, row)) {
            locks.takeKey(Claim.ofKey(table.id(), encoder.hash() * 31 + i));
          }
        }
      }
    }
  }
}
