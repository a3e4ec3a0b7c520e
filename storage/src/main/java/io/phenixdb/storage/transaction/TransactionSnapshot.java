package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.state.DatabaseState.Published;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a transaction on one shard, and all its moves. Confined to the transaction's
 * thread.
 */
final class TransactionSnapshot {
  private final EngineTransaction transaction;
  private final SnapshotRegistry.Pin pin;

  /** Ahead of the pin while a routine runs. */
  private long timestamp;

  private long first;
  private @Nullable DatabaseException lost;
  private @Nullable Long beforeVisit;

  /** When it last took newer definitions without newer rows. */
  private long definitions;

  /** Null until a routine is called. */
  private @Nullable SnapshotStack stack;

  /** Null until the snapshot has moved back. */
  private @Nullable NestedWrites nested;

  TransactionSnapshot(EngineTransaction transaction, SnapshotRegistry.Pin pin) {
    this.transaction = transaction;
    this.pin = pin;
    this.timestamp = pin.snapshot();
    this.first = timestamp;
  }

  long timestamp() {
    return timestamp;
  }

  /** The snapshot of its definitions. */
  long ofDefinitions() {
    return Math.max(definitions, timestamp);
  }

  /** As {@link Transaction#renewDefinitions}. */
  boolean renewDefinitions() {
    Published newest = transaction.system().newestUnsharded();
    CatalogVersion before = transaction.writeSet().base();
    // What a serializable transaction has read is recorded in terms of its definitions.
    if (newest.catalog() == before || transaction.isolation() == IsolationLevel.SERIALIZABLE) {
      return false;
    }
    transaction.requireNoLostRace();
    transaction.continueWith(newest.catalog());
    if (!new SnapshotFit(transaction, before).holds()) {
      throw CommitValidator.conflict("both the definition and the rows of a table");
    }
    definitions = newest.timestamp();
    return true;
  }

  /** The snapshot of the first query. */
  long first() {
    return first;
  }

  void setFirst(long snapshot) {
    first = snapshot;
  }

  /** Begins again where the pin is. */
  void reset() {
    timestamp = pin.snapshot();
    first = timestamp;
    nested = null;
    lost = null;
  }

  /** Says why rows cannot be read at this snapshot, or null if they can. */
  void setLost(@Nullable DatabaseException reason) {
    lost = reason;
  }

  boolean isLost() {
    return lost != null;
  }

  void requireNotLost() {
    if (lost != null) {
      throw lost;
    }
  }

  /** Takes the newest snapshot of a database without shards. */
  void renew() {
    Published newest = transaction.system().newestUnsharded();
    startStatement(newest.timestamp(), newest.catalog());
  }

  /** Moves to the snapshot of a statement. For a branch, that may be an outer statement's. */
  void startStatement(long snapshot, CatalogVersion catalog) {
    // The check takes time by the size of the write set, so a trigger must not repeat it for each
    // row.
    if (snapshot > timestamp && !isSaved() && (nested == null || !nested.isAheadOf(timestamp))) {
      transaction.requireNoLostRace();
    }
    moveTo(snapshot, catalog);
    if (!transaction.isolation().hasStatementSnapshots()) {
      first = snapshot;
    }
  }

  private boolean isSaved() {
    return stack != null && !stack.isEmpty();
  }

  private void moveTo(long snapshot, CatalogVersion catalog) {
    if (snapshot < timestamp) {
      if (nested == null) {
        nested = new NestedWrites(transaction.writeSet());
      }
      nested.leave(timestamp);
    }
    transaction.continueWith(catalog);
    timestamp = snapshot;
    if (!isSaved()) {
      pin.moveTo(snapshot);
    }
  }

  SnapshotStack stack() {
    if (stack == null) {
      stack =
          new SnapshotStack(
              () -> new Published(timestamp, transaction.writeSet().base()),
              other -> moveTo(other.timestamp(), other.catalog()));
    }
    return stack;
  }

  /** As {@link SnapshotStack#catchUp}. */
  void catchUp() {
    if (stack != null) {
      stack.catchUp();
    }
  }

  /** As {@link SnapshotStack#atNewest}. */
  void atNewest(Runnable check) {
    if (stack == null) {
      check.run();
    } else {
      stack.atNewest(check);
    }
  }

  /** Reads committed rows at a newer snapshot. The pin and the catalog stay as they are. */
  void beginVisit(long newer) {
    beforeVisit = timestamp;
    timestamp = newer;
    stack().save();
  }

  /** Returns to its own snapshot, if it has left it. */
  void endVisit() {
    if (beforeVisit instanceof Long own) {
      beforeVisit = null;
      stack().restore();
      timestamp = own;
      transaction.readers().clear();
    }
  }

  /**
   * Pins a snapshot again if the last one was released.
   *
   * @param renews false for a branch, whose coordinator names the new snapshot
   */
  void resume(boolean renews) {
    if (pin.isSuspended()) {
      transaction.system().state().snapshots().resume(pin);
      if (renews) {
        renew();
      }
    } else if (pin.isNarrow()) {
      pin.widen(() -> transaction.system().state().published().timestamp());
    }
  }

  /** Holds no snapshot while the transaction is prepared. */
  void suspend() {
    pin.suspend();
  }

  /** Takes the newest snapshot for the commit of a prepared transaction, without any check. */
  void resumeAtNewest() {
    transaction.system().state().snapshots().resume(pin);
    Published newest = transaction.system().state().published();
    moveTo(newest.timestamp(), newest.catalog());
  }

  void requireWritable(TableDefinition table) {
    if (nested != null) {
      nested.requireWritable(table, timestamp);
    }
  }
}
