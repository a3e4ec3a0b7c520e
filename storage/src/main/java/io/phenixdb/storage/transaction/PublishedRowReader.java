package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.AccessEvent;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredRowReader;
import io.phenixdb.storage.table.state.DatabaseState.Published;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Point reads of the newest published state, or of a transaction's snapshot. Confined to one thread
 * at a time.
 *
 * <p>Without a registered snapshot, versions that the read needs may be collected under it - but
 * only after a later commit was published. So a read that finds nothing, or the only row of a key
 * that several may have, counts when the published state is still the one it began with, and is
 * done again when it is not.
 */
final class PublishedRowReader implements PointReader {
  private static final int ATTEMPTS = 3;

  private final TransactionSystem system;
  private final Catalog catalog;
  private final long tableId;
  private final StoredRowReader rows;
  private final IndexColumns keyColumns;
  private final long sessionId;

  PublishedRowReader(
      TransactionSystem system,
      CatalogVersion catalog,
      long tableId,
      StoredRowReader rows,
      IndexColumns keyColumns,
      long sessionId) {
    this.system = system;
    this.catalog = catalog;
    this.tableId = tableId;
    this.rows = rows;
    this.keyColumns = keyColumns;
    this.sessionId = sessionId;
  }

  @Override
  public int read(@Nullable Transaction transaction, long key, @Nullable ColumnVector[] columns) {
    if (transaction != null && transaction.isolation() == IsolationLevel.SERIALIZABLE) {
      ColumnVector[] column = {
        new LongColumn(keyColumns.types().getFirst(), new long[] {key}, null, 1)
      };
      return read(transaction, column, columns);
    }
    if (transaction != null) {
      return readsCommitted(transaction)
          ? rows.read(transaction.snapshotTimestamp(), key, columns)
          : UNDECIDED;
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Published seen = published();
      if (seen == null) {
        return UNDECIDED;
      }
      int row = rows.read(seen.timestamp(), key, columns);
      if (settled(row, seen)) {
        return recorded(row);
      }
    }
    return UNDECIDED;
  }

  @Override
  public int read(
      @Nullable Transaction transaction, ColumnVector[] key, @Nullable ColumnVector[] columns) {
    for (ColumnVector column : key) {
      if (column.isNull(0)) {
        return ABSENT;
      }
    }
    if (transaction != null) {
      if (!readsCommitted(transaction)) {
        return UNDECIDED;
      }
      int row = rows.read(transaction.snapshotTimestamp(), key, columns);
      if (row != UNDECIDED && transaction.isolation() == IsolationLevel.SERIALIZABLE) {
        ((EngineTransaction) transaction).reads(tableId).addKey(keyColumns, key, 0);
      }
      return row;
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      Published seen = published();
      if (seen == null) {
        return UNDECIDED;
      }
      int row = rows.read(seen.timestamp(), key, columns);
      if (settled(row, seen)) {
        return recorded(row);
      }
    }
    return UNDECIDED;
  }

  @Override
  public Tier foundTier() {
    return rows.foundTier();
  }

  @Override
  public boolean isOutdated() {
    return system.isRetired();
  }

  /** Records that a row was found, where that is wanted. */
  private int recorded(int row) {
    if (row >= 0) {
      record(system.recorder());
    }
    return row;
  }

  private void record(@Nullable AccessRecorder recorder) {
    if (recorder == null || !recorder.hasRoom()) {
      return;
    }
    system.state().snapshots().activity().touchForClient();
    long[] rowsByTier = new long[Tier.values().length];
    rowsByTier[rows.foundTier().ordinal()] = 1;
    long[] rowIds = {rows.foundRowId()};
    recorder.add(
        new AccessEvent(
            recorder.nowMillis(),
            0,
            0,
            sessionId,
            List.of(new TableAccess(tableId, rowsByTier, rowIds))));
  }

  /**
   * Whether committed rows are all that an active transaction sees of the table, under the catalog
   * of this reader. Its snapshot is registered: nothing that it sees is collected.
   */
  @SuppressWarnings("ReferenceEquality")
  private boolean readsCommitted(Transaction transaction) {
    return transaction instanceof EngineTransaction own
        && own.writeSet().catalog() == catalog
        && own.readers().hasNoWrites(tableId)
        && system.recorder() == null;
  }

  /** The newest state, or null when its catalog is another one. */
  @SuppressWarnings("ReferenceEquality")
  private @Nullable Published published() {
    if (isOutdated()) {
      return null;
    }
    system.checkOpen();
    Published newest = system.state().published();
    return newest.catalog() == catalog ? newest : null;
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean settled(int row, Published seen) {
    return row == UNDECIDED || (row >= 0 && rows.isUnique()) || system.state().published() == seen;
  }
}
