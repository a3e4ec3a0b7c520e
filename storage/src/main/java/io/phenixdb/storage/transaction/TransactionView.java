package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import org.jspecify.annotations.Nullable;

/**
 * The part of an {@link EngineTransaction} that reads and row checks use: its snapshot and its own
 * writes.
 */
interface TransactionView {
  TransactionSystem system();

  long snapshotTimestamp();

  WriteSet writeSet();

  TransactionReader reader(TableDefinition table);

  /** An index over committed rows that a table has, or that this transaction has built for it. */
  @Nullable StoredIndex index(TableStore store, IndexColumns columns);

  /** Where its constraints look for rows. */
  ConstraintScope scope();
}
