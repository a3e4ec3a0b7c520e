package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.DuplicateAction;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the new unique keys of a transaction visible to other writers, and waits for theirs. A few
 * keys are locked one by one, and many are {@link PublishedKeys published}. Confined to the
 * transaction's thread.
 *
 * <p>A key that a committed row has belongs to that row's locks. The key's own lock is never held
 * during a wait for the row, whose deleter may insert the key again.
 */
final class KeyLocks {
  /** For more rows at once, publishing is cheaper than locking. */
  private static final int FEW_ROWS = 32;

  /** The keys that a transaction locks one by one. */
  private static final int MAX_LOCKS = 4_096;

  private final LockingTransaction transaction;
  private final TransactionLocks locks;
  private final List<PublishedKeys> published = new ArrayList<>(0);

  /** Where it is counted as a locker. */
  private final List<OpenKeys> counted = new ArrayList<>(0);

  private int lockCount;
  private @Nullable OverlapLocks overlaps;

  KeyLocks(LockingTransaction transaction) {
    this.transaction = transaction;
    this.locks = transaction.locks();
  }

  /** The same for the constraints that compare more than equal keys. */
  OverlapLocks overlaps() {
    if (overlaps == null) {
      overlaps = new OverlapLocks(transaction);
    }
    return overlaps;
  }

  /** Some values of one unique key. */
  private record Keys(
      KeyDefinition definition, LatestRows latest, OpenKeys open, ColumnVector[] values, int rows) {
    long find(int row) {
      return latest.find(values, row);
    }

    boolean isNull(int row) {
      return ForeignKeys.anyNull(values, row);
    }

    Claim rowClaim(long rowId) {
      return new Claim(latest.table().id(), rowId);
    }
  }

  private Keys keys(TableDefinition table, int key, ColumnVector[] values, int rows) {
    return new Keys(
        table.key(key),
        LatestRows.byKey(transaction, table, key),
        transaction.system().openKeys(table.id()),
        values,
        rows);
  }

  /**
   * Claims one key of the rows that were appended last.
   *
   * @throws DatabaseException 23505 if a committed row keeps one of them
   */
  void insert(TableDefinition table, int key, ColumnVector[] values, long[] rowIds) {
    Keys keys = keys(table, key, values, rowIds.length);
    if (!keys.latest.isCommitted() || rowIds.length == 0) {
      return;
    }
    if (rowIds.length > FEW_ROWS || lockCount >= MAX_LOCKS) {
      publish(keys, TableWriteSet.ordinal(rowIds[0]));
    } else {
      for (int row = 0; row < keys.rows; row++) {
        while (!keys.isNull(row) && !lockAbsent(keys, row)) {
          requireGone(keys, row);
        }
      }
    }
    requireAbsentInSnapshot(keys);
  }

  /**
   * Locks the values of some keys in rows that are about to be inserted, and then asks whether they
   * are free elsewhere. It never waits for a lock, and takes none unless it returns true.
   */
  boolean tryReserve(TableDefinition table, Map<Integer, Batch> values, BooleanSupplier areFree) {
    List<Claim> taken = new ArrayList<>();
    boolean reserved = false;
    try {
      reserved =
          values.entrySet().stream()
                  .allMatch(key -> tryLock(table, key.getKey(), key.getValue(), taken))
              && areFree.getAsBoolean();
      return reserved;
    } finally {
      if (!reserved) {
        taken.forEach(locks::release);
        lockCount -= taken.size();
      }
    }
  }

  private boolean tryLock(TableDefinition table, int key, Batch values, List<Claim> taken) {
    Keys keys = keys(table, key, TransactionReader.columns(values), values.size());
    if (lockCount + keys.rows > MAX_LOCKS) {
      return false;
    }
    countAsLocker(keys.open);
    for (int row = 0; row < keys.rows; row++) {
      Claim claim = keys.isNull(row) ? null : keys.latest.insertion(keys.values, row);
      if (claim != null && !locks.holds(claim)) {
        if (!locks.tryTake(claim, LockStrength.EXCLUSIVE)) {
          return false;
        }
        taken.add(claim);
        lockCount++;
      }
    }
    // Otherwise the insert would give up its lock to wait.
    return !new KeyTraces(transaction.system(), table, key).existFor(values, _ -> false);
  }

  private void countAsLocker(OpenKeys open) {
    if (!counted.contains(open)) {
      counted.add(open);
      open.lockers.incrementAndGet();
    }
  }

  /** As {@link BranchOperations#requireAbsent}, for the rows of other transactions. */
  void requireAbsent(TableDefinition table, int key, ColumnVector[] values, int rows) {
    Keys keys = keys(table, key, values, rows);
    Claim inserter;
    do {
      synchronized (keys.open) {
        inserter = anyInserter(keys);
      }
      for (int row = nextCommitted(keys, 0); row >= 0; row = nextCommitted(keys, row + 1)) {
        requireGone(keys, row);
      }
    } while (inserter != null && locks.await(inserter));
    requireAbsentInSnapshot(keys);
  }

  /** As {@link Transaction#lockKeys}. */
  void lock(TableDefinition table, int key, Batch values, DuplicateAction action) {
    Keys keys = keys(table, key, TransactionReader.columns(values), values.size());
    boolean colocated = transaction.scope().isColocated(table, keys.definition.columns());
    boolean stale = false;
    for (int row = 0; keys.latest.isCommitted() && row < keys.rows; row++) {
      if (keys.isNull(row) || keys.latest.findOwn(keys.values, row) != 0) {
        continue;
      }
      long seen = keys.latest.findInSnapshot(keys.values, row);
      // An upsert comes to the shard of the row that it sees, and the key's lock may be on another.
      boolean locksKey =
          lockCount < MAX_LOCKS && (colocated || seen == 0 || action == DuplicateAction.FAIL);
      long found;
      do {
        found = action == DuplicateAction.UPDATE ? lockRow(keys, row) : awaitRemovers(keys, row);
      } while (found == 0 && locksKey && !lockAbsent(keys, row));
      if (found != 0 && locksKey && action == DuplicateAction.FAIL) {
        // The row may be gone by the insert, which must then exclude those on other shards.
        countAsLocker(keys.open);
        locks.take(keys.latest.insertion(keys.values, row), LockStrength.EXCLUSIVE);
        lockCount++;
      }
      stale |=
          switch (action) {
            case FAIL -> false;
            case SKIP -> (found == 0) != (seen == 0);
            case UPDATE -> found != seen;
          };
    }
    if (stale) {
      throw transaction.rowLocks().changed(table);
    }
  }

  /** Locks the row that has a key, and returns it or 0. */
  private long lockRow(Keys keys, int row) {
    for (long found = keys.find(row); found != 0; found = keys.find(row)) {
      locks.take(keys.rowClaim(found), LockStrength.EXCLUSIVE);
      if (!keys.latest.hasChanged() || keys.find(row) == found) {
        return found;
      }
      locks.release(keys.rowClaim(found));
    }
    return 0;
  }

  /** Locks a key, unless it turns out that a committed row has it. */
  private boolean lockAbsent(Keys keys, int row) {
    countAsLocker(keys.open);
    Claim claim = keys.latest.insertion(keys.values, row);
    while (true) {
      locks.take(claim, LockStrength.EXCLUSIVE);
      Claim publisher = publisher(keys, row, row + 1);
      if (publisher != null) {
        synchronized (keys.open) {
          publisher = publisher(keys, row, row + 1);
        }
      }
      boolean absent = !keys.latest.mayHaveAny(keys.values, keys.rows) || keys.find(row) == 0;
      if (absent && publisher == null) {
        lockCount++;
        return true;
      }
      locks.release(claim);
      if (publisher == null || !locks.await(publisher)) {
        return absent;
      }
    }
  }

  /**
   * Publishes rows once they conflict with no other transaction. They are withdrawn during each
   * wait.
   */
  private void publish(Keys keys, int from) {
    PublishedKeys mine = publication(keys);
    boolean canWait = true;
    while (true) {
      locks.take(mine.marker, LockStrength.EXCLUSIVE);
      Claim inserter;

      synchronized (keys.open) {
        mine.add(from);
        inserter = canWait ? anyInserter(keys) : null;
        if (inserter != null) {
          mine.withdraw(from);
        }
      }
      if (inserter != null) {
        canWait = locks.await(inserter);
        continue;
      }
      int committed = nextCommitted(keys, 0);
      if (committed < 0) {
        return;
      }
      mine.withdraw(from);
      // A deleter may be waiting for the marker to insert its key again.
      if (mine.isEmpty()) {
        locks.release(mine.marker);
      }
      requireGone(keys, committed);
    }
  }

  /** Publishes the keys of all rows of a restored transaction, which no other one may commit. */
  void publishAll(TableDefinition table) {
    for (int key = 0; key < table.keyCount(); key++) {
      PublishedKeys mine = publication(keys(table, key, new ColumnVector[0], 0));
      locks.grant(mine.marker, LockMode.ACCESS_EXCLUSIVE);
      mine.add(0);
    }
  }

  private PublishedKeys publication(Keys keys) {
    for (PublishedKeys known : published) {
      if (known.isOver(keys.latest)) {
        return known;
      }
    }
    long tableId = keys.latest.table().id();
    PublishedKeys fresh =
        new PublishedKeys(
            transaction.writeSet().table(tableId),
            keys.latest.columns(),
            keys.open.newMarker(tableId));
    published.add(fresh);
    keys.open.inserted.add(fresh);
    return fresh;
  }

  /** A lock of another transaction that inserts one of some keys, or null. */
  private @Nullable Claim anyInserter(Keys keys) {
    boolean othersLock = keys.open.lockers.get() > (counted.contains(keys.open) ? 1 : 0);
    for (int row = 0; othersLock && row < keys.rows; row++) {
      Claim claim = keys.isNull(row) ? null : keys.latest.insertion(keys.values, row);
      if (claim != null && locks.isTaken(claim, LockMode.SHARE)) {
        return claim;
      }
    }
    return publisher(keys, 0, keys.rows);
  }

  private @Nullable Claim publisher(Keys keys, int from, int to) {
    if (keys.open.inserted.isEmpty()) {
      return null;
    }
    for (PublishedKeys other : keys.open.inserted) {
      if (other.isOver(keys.latest)
          && !published.contains(other)
          && other.hasAny(keys.values, from, to)) {
        return other.marker;
      }
    }
    return null;
  }

  /** The next position whose key a committed row has, or -1. */
  private static int nextCommitted(Keys keys, int from) {
    if (keys.latest.mayHaveAny(keys.values, keys.rows)) {
      for (int row = from; row < keys.rows; row++) {
        if (keys.find(row) != 0) {
          return row;
        }
      }
    }
    return -1;
  }

  /** Waits for those who remove a key, and returns the committed row that keeps it, or 0. */
  private long awaitRemovers(Keys keys, int row) {
    for (long found = keys.find(row); found != 0; found = keys.find(row)) {
      // An update that only changes a partial or expression key takes no removal lock.
      boolean unused =
          locks.await(
              UniqueKeys.isReferenceable(keys.latest.table(), keys.definition)
                  ? keys.rowClaim(found).keyRemoval()
                  : keys.rowClaim(found));
      if (!keys.latest.hasChanged() || keys.find(row) == found) {
        return found;
      }
    }
    return 0;
  }

  /**
   * Raises 23505 unless a key goes away, or 40001 if a serializable transaction has read its
   * absence.
   */
  private void requireGone(Keys keys, int row) {
    long found = awaitRemovers(keys, row);
    if (found == 0) {
      return;
    }
    TableDefinition table = keys.latest.table();
    if (transaction.reads().get(table.id()) instanceof TableReads reads
        && keys.latest.findInSnapshot(keys.values, row) == 0) {
      TableStore.Place place =
          Objects.requireNonNull(transaction.reader(table).store()).place(found);
      reads.refresh();
      if (reads.contains(place.block(), place.offset())) {
        throw transaction.rowLocks().changed(table);
      }
    }
    throw UniqueKeys.violation(table, keys.definition, keys.values, row);
  }

  /** A transaction that keeps its snapshot would see a key twice that was deleted since. */
  private void requireAbsentInSnapshot(Keys keys) {
    if (!transaction.actsOnLatestRows()
        && keys.latest.hasChanged()
        && keys.latest.mayHaveAny(keys.values, keys.rows)) {
      for (int row = 0; row < keys.rows; row++) {
        if (keys.latest.findInSnapshot(keys.values, row) != 0) {
          throw transaction.rowLocks().changed(keys.latest.table());
        }
      }
    }
  }

  /** Withdraws the rows from a position of the write set on, before they are rolled back. */
  void rollbackTo(int position) {
    if (overlaps != null) {
      overlaps.rollbackTo(position);
    }
    WriteSet writes = transaction.writeSet();
    for (Iterator<PublishedKeys> all = published.iterator(); all.hasNext(); ) {
      PublishedKeys mine = all.next();
      for (int i = position; i < writes.position(); i++) {
        if (writes.operation(i) instanceof WriteSet.Operation.Inserted rows
            && rows.table() == mine.own) {
          mine.withdraw(rows.from());
          break;
        }
      }
      if (mine.isEmpty()) {
        all.remove();
        remove(mine);
        locks.release(mine.marker);
      }
    }
  }

  private void remove(PublishedKeys mine) {
    transaction.system().openKeys(mine.marker.tableId()).inserted.remove(mine);
  }

  /** Called once the commit is applied or the transaction is rolled back. */
  void end() {
    if (overlaps != null) {
      overlaps.rollbackTo(0);
    }
    while (!published.isEmpty()) {
      remove(published.removeLast());
    }
    counted.forEach(open -> open.lockers.decrementAndGet());
  }
}
