package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyIndex;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds committed rows by some columns as they are now, which may be after the snapshot. Rows that
 * the transaction has ended do not count. Confined to the transaction's thread, for one operation.
 */
final class LatestRows implements LongPredicate {
  private final TransactionView transaction;
  private final TransactionReader reader;
  private final KeyProbe probe;
  private final @Nullable TableStore store;
  private final @Nullable KeyIndex index;
  private long timestamp;

  LatestRows(TransactionView transaction, TransactionReader reader, KeyProbe probe) {
    this.transaction = transaction;
    this.reader = reader;
    this.probe = probe;
    this.store = reader.store();
    this.index = reader.committedIndex(probe);
  }

  /** The rows by a unique key. */
  static LatestRows byKey(TransactionView transaction, TableDefinition table, int key) {
    TransactionReader reader = transaction.reader(table);
    return new LatestRows(transaction, reader, reader.probe(key));
  }

  TableDefinition table() {
    return reader.table();
  }

  IndexColumns columns() {
    return probe.columns;
  }

  /** False for a table that the transaction has created. */
  boolean isCommitted() {
    return store != null;
  }

  /** Whether the table has commits that the snapshot lacks. */
  boolean hasChanged() {
    return store != null && store.lastCommitTimestamp() > transaction.snapshotTimestamp();
  }

  /** False if it is known that none of some keys has been there since the snapshot. */
  boolean mayHaveAny(ColumnVector[] key, int rows) {
    return store != null
        && index != null
        && !store.isEmptySince(transaction.snapshotTimestamp())
        && !index.isAboveAllKeys(key, rows);
  }

  /**
   * A commit that is being applied is left out, since it may have ended a row and not yet added its
   * new version.
   */
  void advance() {
    timestamp =
        Math.max(
            transaction.snapshotTimestamp(), transaction.system().state().published().timestamp());
  }

  private @Nullable TableWriteSet own() {
    return transaction.writeSet().find(table().id());
  }

  @Override
  public boolean test(long rowId) {
    return store != null
        && store.visible(rowId, timestamp)
        && !(own() instanceof TableWriteSet own && own.hasEnded(rowId));
  }

  /** The row that has a unique key now, or 0. */
  long find(ColumnVector[] key, int row) {
    advance();
    return find(key, row, this);
  }

  private long find(ColumnVector[] key, int row, LongPredicate accepts) {
    return index == null ? 0 : index.find(key, row, reader.encoder(), accepts);
  }

  /** The committed row that has it in the snapshot, or 0. */
  long findInSnapshot(ColumnVector[] key, int row) {
    return find(key, row, reader);
  }

  /** The committed row that had it until the transaction ended that row, or 0. */
  long findEnded(ColumnVector[] key, int row) {
    return own() instanceof TableWriteSet own ? find(key, row, own::hasEnded) : 0;
  }

  /** The transaction's own row that has it, or 0. */
  long findOwn(ColumnVector[] key, int row) {
    return own() instanceof TableWriteSet own ? own.find(columns(), key, row, reader.encoder()) : 0;
  }

  /** All rows that have some values now, including the transaction's own, in ascending order. */
  long[] findAll(ColumnVector[] key, int row) {
    advance();
    return reader.findAll(probe, key, row, this);
  }

  /** A hash of a key without NULL. */
  long hash(ColumnVector[] key, int row) {
    return KeyClaims.hash(columns(), key, row, reader.encoder());
  }

  /** The lock of a transaction that inserts a key. */
  Claim insertion(ColumnVector[] key, int row) {
    return KeyClaims.insertion(table().id(), columns(), key, row, reader.encoder());
  }

  /** The lock that the key sharers of a row have. */
  Claim sharing(ColumnVector[] key, int row) {
    return KeyClaims.sharing(table().id(), columns(), key, row, reader.encoder());
  }
}
