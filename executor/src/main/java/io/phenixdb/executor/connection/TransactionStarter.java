package io.phenixdb.executor.connection;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Begins storage transactions with the settings of a session. Confined to the session. */
final class TransactionStarter {
  private final StorageEngine engine;
  private final long sessionId;
  private final Supplier<@Nullable Transaction> open;
  private boolean latest;
  private long staleMillis;
  private boolean foreignKeys = true;
  private @Nullable Durability durability;

  /** A starter whose settings also apply to the transaction that is {@code open}. */
  TransactionStarter(StorageEngine engine, long sessionId, Supplier<@Nullable Transaction> open) {
    this.engine = engine;
    this.sessionId = sessionId;
    this.open = open;
  }

  Transaction begin(IsolationLevel level, boolean readOnly) {
    catchUp();
    Transaction transaction = engine.begin(level, readOnly);
    if (mayBeStale(transaction)) {
      transaction.allowStaleness(staleMillis);
    }
    transaction.setSession(sessionId);
    transaction.enforceForeignKeys(foreignKeys);
    if (durability != null) {
      transaction.setDurability(durability);
    }
    return transaction;
  }

  /** Gives a transaction that has not read yet the snapshot of one that begins now. */
  void renewSnapshot(Transaction transaction) {
    catchUp();
    if (mayBeStale(transaction) && transaction.catalog().sharding().hasShards()) {
      transaction.allowStaleness(staleMillis);
    } else {
      transaction.renewSnapshot();
    }
  }

  private boolean mayBeStale(Transaction transaction) {
    return !latest && staleMillis > 0 && transaction.readOnly();
  }

  /** Waits until this node has the commits that the next snapshot must see. */
  void catchUp() {
    if (seesLatest()) {
      engine.catchUp(latest ? 0 : staleMillis);
    }
  }

  /** Whether a transaction may have to ask other nodes before it begins. */
  boolean seesLatest() {
    return latest || staleMillis > 0;
  }

  /** Whether transactions see every commit that was acknowledged before, on any node. */
  void setLatest(boolean wanted) {
    latest = wanted;
  }

  /** For how long a snapshot may lack an acknowledged commit; 0 for any time. */
  void setStaleMillis(long most) {
    staleMillis = most;
  }

  void setForeignKeys(boolean enforced) {
    foreignKeys = enforced;
    if (open.get() instanceof Transaction transaction) {
      transaction.enforceForeignKeys(enforced);
    }
  }

  /** When commits are acknowledged; null for the database's default. */
  @Nullable Durability durability() {
    return durability;
  }

  void setDurability(@Nullable Durability wanted, Durability byDefault) {
    durability = wanted;
    if (open.get() instanceof Transaction transaction) {
      transaction.setDurability(wanted == null ? byDefault : wanted);
    }
  }
}
