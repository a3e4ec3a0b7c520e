package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.StaleTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.TableStore;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Inserts, updates and deletes rows in a transaction, including locks, unique keys, history and the
 * invalidation of continuous aggregates. Every change of rows comes through here. Confined to the
 * transaction's thread.
 */
final class RowChanges {
  private final EngineTransaction transaction;
  private final TransactionSystem system;
  private final WriteSet writes;

  RowChanges(EngineTransaction transaction, TransactionSystem system, WriteSet writes) {
    this.transaction = transaction;
    this.system = system;
    this.writes = writes;
  }

  long[] insert(TableDefinition table, Batch rows) {
    if (writes.catalog().versioningOfHistory(table.id()) != null) {
      return insertVersions(table, rows);
    }
    return insertNew(
        table, table.versioning() == null ? rows : new RowVersions(transaction, table).begin(rows));
  }

  private long[] insertNew(TableDefinition table, Batch rows) {
    Map<StaleTable.Follower, int[]> late = findLate(table, rows, null);
    long[] rowIds = append(table, rows, null, false, null);
    late.forEach((follower, positions) ->
        new StaleSpans(transaction)
            .late(table, follower, rows.select(positions, positions.length)));
    return rowIds;
  }

  private Map<StaleTable.Follower, int[]> findLate(
      TableDefinition table, Batch rows, long @Nullable [] replaced) {
    List<StaleTable.Follower> followers = writes.catalog().followersOf(table.id());
    return followers.isEmpty()
        ? Map.of()
        : new LateRows(transaction, table).find(followers, rows, replaced);
  }

  /** Loads versions with their times; returns the ids of those that are current. */
  private long[] insertVersions(TableDefinition history, Batch versions) {
    TableDefinition table = Objects.requireNonNull(writes.catalog().ownerOfHistory(history.id()));
    Batch current =
        new RowVersions(transaction, table)
            .load(
                Batch.of(versions.size(), RowChecks.check(history, versions)),
                system.sequencer().clockMicros());
    return current.size() == 0 ? new long[0] : insertNew(table, current);
  }

  /**
   * Appends new rows, or new versions of rows in which only some columns may have changed.
   *
   * @param ofCommitted whether all of them replace committed rows
   * @param origins the versions whose large values they may share, or null
   */
  private long[] append(
      TableDefinition table,
      Batch rows,
      @Nullable BitSet changed,
      boolean ofCommitted,
      long @Nullable [] origins) {
    long[] rowIds = store(table, rows, changed, ofCommitted, origins);
    List<StaleTable.Follower> followers = writes.catalog().followersOf(table.id());
    if (!followers.isEmpty()) {
      new StaleSpans(transaction).added(table, followers, rows);
    }
    return rowIds;
  }

  private TableWriteSet writesTo(TableDefinition table) {
    system.state().followers().loadThoseOf(table.id());
    return writes.table(table.id());
  }

  private long[] store(
      TableDefinition table,
      Batch rows,
      @Nullable BitSet changed,
      boolean ofCommitted,
      long @Nullable [] origins) {
    transaction.schemaLocks().write(table);
    ColumnVector[] columns = RowChecks.checkValues(table, rows);
    NewVersions versions =
        origins == null
            ? new NewVersions(table.columnIds(), columns, rows.size())
            : UnchangedValues.share(transaction.reader(table), origins, columns, rows.size());
    RowChecks.checkSizes(table, versions);
    int position = writes.position();
    TableWriteSet own = writesTo(table);
    int from = own.ordinals();
    long[] rowIds = own.append(versions);
    writes.inserted(own, from, ofCommitted ? changed : null);
    try {
      if (changed == null || UniqueKeys.mayChange(table, changed)) {
        UniqueKeys.check(
            transaction.keyLocks(), transaction.reader(table), own, columns, rowIds, changed);
      }
    } catch (DatabaseException e) {
      transaction.undo(position);
      throw e;
    }
    return rowIds;
  }

  /**
   * Appends row versions that another shard has made. That shard keeps their history and tells the
   * continuous aggregates.
   *
   * @param changed the columns whose constraints are to be checked here; null for all
   */
  long[] receive(TableDefinition table, Batch rows, @Nullable BitSet changed) {
    return store(table, rows, changed, true, null);
  }

  /** Ends row versions that continue in another shard, without history or referential actions. */
  void release(TableDefinition table, long[] rowIds, boolean removesKeys) {
    transaction.schemaLocks().write(table);
    transaction.rowLocks().lockForWrite(table, rowIds, rowIds.length, removesKeys);
    end(table, rowIds, rowIds.length, false, false);
  }

  /**
   * Ends row versions. A second successor of one version would duplicate the row with all its keys,
   * and a deletion of a replaced version would leave its successor.
   *
   * @throws DatabaseException 27000 if this transaction has already ended one of them
   */
  private void end(
      TableDefinition table, long[] rowIds, int count, boolean update, boolean removesKeys) {
    int position = writes.position();
    if (!writes.end(writesTo(table), rowIds, count, update, removesKeys)) {
      transaction.undo(position);
      throw alreadyChanged(table);
    }
  }

  /** Takes the locks of a change ahead of it, and fails like it. */
  void lock(TableDefinition table, long[] rowIds, boolean deletes) {
    transaction.schemaLocks().write(table);
    transaction.rowLocks().lockForWrite(table, rowIds, rowIds.length, deletes);
    if (writes.find(table.id()) instanceof TableWriteSet own
        && Arrays.stream(rowIds)
            .anyMatch(id -> id < 0 ? !own.standing(TableWriteSet.ordinal(id)) : own.hasEnded(id))) {
      throw alreadyChanged(table);
    }
  }

  private static DatabaseException alreadyChanged(TableDefinition table) {
    return new DatabaseException(
        SqlState.TRIGGERED_DATA_CHANGE_VIOLATION,
        "a row of table "
            + table.name()
            + " was already changed by a trigger or function of the same statement;"
            + " change other rows in an AFTER trigger");
  }

  /**
   * The rows that this transaction has replaced or deleted must not have been changed by others
   * since: a newer snapshot would show their version beside ours, and commit would refuse anyway.
   */
  void requireEndedStanding(long before) {
    for (TableWriteSet own : writes.tables()) {
      TableStore store = system.state().table(own.tableId());
      TableDefinition table = writes.catalog().table(own.tableId());
      if (store != null
          && table != null
          && own.endedCount() > 0
          && store.lastCommitTimestamp() > before) {
        for (long[] ended : own.endedRows()) {
          transaction.rowLocks().requireStanding(table, ended, ended.length);
        }
      }
    }
  }

  void delete(TableDefinition table, long[] rowIds, int count) {
    transaction.schemaLocks().write(table);
    transaction.rowLocks().lockForWrite(table, rowIds, count, true);
    int position = writes.position();
    end(table, rowIds, count, false, true);
    if (table.versioning() != null
        && writes.operation(position) instanceof WriteSet.Operation.Ended ended) {
      new RowVersions(transaction, table).keep(ended.rowIds());
    }
    tellFollowers(table, rowIds, count);
  }

  private void tellFollowers(TableDefinition table, long[] endedRowIds, int count) {
    List<StaleTable.Follower> followers = writes.catalog().followersOf(table.id());
    if (!followers.isEmpty()) {
      new StaleSpans(transaction).ended(table, followers, endedRowIds, count);
    }
  }

  long[] update(TableDefinition table, long[] rowIds, Batch rows, BitSet assigned) {
    if (rows.size() > rowIds.length) {
      throw new IllegalArgumentException(rows.size() + " new rows for " + rowIds.length);
    }
    transaction.schemaLocks().write(table);
    boolean redefined = ChangedKeys.isRedefined(table, writes.catalog(), writes.base());
    BitSet changed =
        redefined
            ? assigned
            : ChangedKeys.narrow(transaction.reader(table), rowIds, rows, assigned);
    transaction
        .rowLocks()
        .lockForWrite(
            table, rowIds, rows.size(), !redefined && ChangedKeys.removesKeys(table, changed));
    var _ = findLate(table, rows, rowIds); // It refuses all that it finds.
    RowVersions versions = table.versioning() == null ? null : new RowVersions(transaction, table);
    RowVersions.Replacement replaced =
        versions == null ? null : versions.replace(rowIds, rows, changed);
    int position = writes.position();
    boolean ofCommitted = true;
    for (int i = 0; i < rows.size(); i++) {
      ofCommitted &= rowIds[i] > 0;
    }
    end(table, rowIds, rows.size(), true, UniqueKeys.mayChange(table, changed));
    try {
      long[] added =
          append(
              table,
              replaced == null ? rows : replaced.rows(),
              changed,
              ofCommitted,
              system.sharesValues() && !redefined ? rowIds : null);
      if (versions != null && replaced != null) {
        versions.keep(replaced.ended());
      }
      tellFollowers(table, rowIds, rows.size());
      return added;
    } catch (DatabaseException e) {
      transaction.undo(position);
      throw e;
    }
  }

  void truncate(TableDefinition table) {

    try (BatchCursor cursor =
        transaction.reader(table).scan(ScanRequest.of(ScanRequest.ROW_ID), new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        transaction.delete(table, ((LongColumn) batch.column(0)).values(), batch.size());
      }
    }
  }
}
