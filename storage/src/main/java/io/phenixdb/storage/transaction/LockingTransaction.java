package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import java.util.List;
import java.util.Map;

/** The part of an {@link EngineTransaction} that locking and lock validation use. */
interface LockingTransaction extends TransactionView {
  IsolationLevel isolation();

  /** Whether locks and constraints may go by rows that were committed after the snapshot. */
  boolean actsOnLatestRows();

  TransactionSnapshot snapshot();

  /** What a serializable transaction has read, by table. */
  Map<Long, TableReads> reads();

  /** What it has locked. */
  TransactionLocks locks();

  SchemaLocks schemaLocks();

  RowLocks rowLocks();

  KeyLocks keyLocks();

  KeyShares keyShares();

  /** Where a constraint looks for rows that agree with its own in some columns. */
  ConstraintScope scopeOf(TableDefinition table, List<Integer> ordinals);
}
