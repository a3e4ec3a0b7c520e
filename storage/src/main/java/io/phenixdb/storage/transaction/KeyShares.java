package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction's KEY SHARE locks, for foreign keys and FOR KEY SHARE. They are on key values, so
 * they follow a row through updates of other columns. Confined to the transaction's thread.
 *
 * <p>A sharer locks the key, and then looks for a removal or reservation lock on the row that has
 * it. {@link RowLocks} works in the opposite order. The side that detects the other releases its
 * own lock while it waits.
 */
final class KeyShares {
  /** The keys that are locked one by one. Further ones are published. */
  private static final int MAX_LOCKS = 1_024;

  private final LockingTransaction transaction;
  private final TransactionLocks locks;
  private final List<PublishedShares> published = new ArrayList<>(0);
  private int lockCount;

  KeyShares(LockingTransaction transaction) {
    this.transaction = transaction;
    this.locks = transaction.locks();
  }

  /** As {@link ConstraintRows.KeyLookup#shareParents}, for one key. */
  long shareParent(LatestRows parents, List<Integer> ordinals, ColumnVector[] key, int row) {
    if (ForeignKeys.anyNull(key, row)) {
      return 0;
    }
    long own = parents.findOwn(key, row);
    if (own != 0) {
      return own;
    }
    long found = share(parents, key, row, Waiting.IMPLICIT);
    if (!parents.hasChanged() || (found != 0 && transaction.actsOnLatestRows())) {
      return found;
    }
    long seen = parents.findInSnapshot(key, row);
    if (found != 0 || seen == 0 || mayHaveMoved(parents.table(), ordinals)) {
      return seen;
    }
    if (transaction.isolation() == IsolationLevel.SERIALIZABLE) {
      throw transaction.rowLocks().changed(parents.table());
    }
    return 0;
  }

  /** Whether a row that has left this shard may be on another one. Then the commit decides. */
  private boolean mayHaveMoved(TableDefinition table, List<Integer> ordinals) {
    return !transaction.scope().isColocated(table, ordinals)
        || !transaction
            .system()
            .state()
            .published()
            .catalog()
            .sharding()
            .equals(transaction.writeSet().base().sharding());
  }

  /**
   * Locks a key without NULL. Returns the committed row that has it, or 0 if there is none or the
   * lock is busy.
   */
  long share(LatestRows rows, ColumnVector[] key, int row, Waiting waiting) {
    OpenKeys open = transaction.system().openKeys(rows.table().id());
    open.noteSharer();
    PublishedShares many = lockCount < MAX_LOCKS ? null : publication(rows, open);
    Claim claim = many == null ? rows.sharing(key, row) : many.marker;
    boolean canWait = true;
    while (true) {
      boolean isNew = !locks.holds(claim);
      if (isNew && !locks.take(claim, LockStrength.SHARED, waiting)) {
        return 0;
      }
      if (many != null) {
        isNew = many.add(rows.hash(key, row));
      }
      long found;
      Claim remover;
      do {
        found = rows.find(key, row);
        remover = found != 0 && canWait ? remover(new Claim(rows.table().id(), found)) : null;
      } while (rows.hasChanged() && rows.find(key, row) != found);
      if (remover == null) {
        lockCount += isNew ? 1 : 0;
        if (waiting != Waiting.IMPLICIT) {
          locks.markExplicit(claim);
        }
        return found;
      }
      if (isNew && many != null) {
        many.remove(rows.hash(key, row));
      } else if (isNew) {
        locks.release(claim);
      }
      if (waiting == Waiting.IMPLICIT) {
        canWait = locks.await(remover);
      } else if (locks.take(remover, LockStrength.SHARED, waiting)) {
        locks.release(remover);
      } else {
        return 0;
      }
    }
  }

  private @Nullable Claim remover(Claim row) {
    if (locks.isTaken(row.keyRemoval(), LockMode.SHARE)) {
      return row.keyRemoval();
    }
    return locks.isTaken(row.keyReservation(), LockMode.SHARE) ? row.keyReservation() : null;
  }

  private PublishedShares publication(LatestRows rows, OpenKeys open) {
    for (PublishedShares known : published) {
      if (known.isOver(rows)) {
        return known;
      }
    }
    PublishedShares fresh = new PublishedShares(rows.columns(), open.newMarker(rows.table().id()));
    published.add(fresh);
    open.shared.add(fresh);
    return fresh;
  }

  /** The keys that it shares in bulk. */
  Stream<PublishedShares> published() {
    return published.stream().filter(shares -> locks.holds(shares.marker));
  }

  /** Shares keys again by the {@link PublishedShares#fingerprints} of a prepared transaction. */
  void restore(TableDefinition table, List<Integer> ordinals, LongStream fingerprints) {
    OpenKeys open = transaction.system().openKeys(table.id());
    open.noteSharer();
    PublishedShares shares =
        publication(
            new LatestRows(transaction, transaction.reader(table), new KeyProbe(table, ordinals)),
            open);
    locks.grant(shares.marker, LockMode.SHARE);
    fingerprints.forEach(shares::add);
  }

  /** A lock by which another transaction shares a key, or null. */
  @Nullable Claim sharer(LatestRows rows, ColumnVector[] key, int row) {
    Claim claim = rows.sharing(key, row);
    if (locks.isTaken(claim, TransactionLocks.AGAINST_SHARERS)) {
      return claim;
    }
    for (PublishedShares other : transaction.system().openKeys(rows.table().id()).shared) {
      if (other.isOver(rows)
          && other.contains(rows.hash(key, row))
          && locks.isTaken(other.marker, TransactionLocks.AGAINST_SHARERS)) {
        return other.marker;
      }
    }
    return null;
  }

  /** Called when the transaction ends. */
  void end() {
    published.forEach(
        mine -> transaction.system().openKeys(mine.marker.tableId()).shared.remove(mine));
  }
}
