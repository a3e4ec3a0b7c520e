package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Locks the writers of all distributed tables out, so that a new shard map aborts none of them.
 * Those that arrive meanwhile wait, and plan their statement again as after a schema change.
 */
final class ShardedWriters implements LockWait {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final long endNanos = System.nanoTime() + PATIENCE_NANOS;

  private ShardedWriters() {}

  /** Holds the locks until the transaction ends; 55P03 if the writers do not end soon. */
  static void lockOut(Transaction transaction) {
    ShardedWriters wait = new ShardedWriters();
    transaction.setCaller(wait, wait, true);
    SchemaChange change = transaction.beginSchemaChange(SchemaChange.Watcher.NONE);
    transaction
        .catalog()
        .sharding()
        .distributions()
        .forEach(distribution -> change.addWritersOf(distribution.tableId()));
    change.lock();
  }

  @Override
  public void await(CompletableFuture<Void> granted) {
    long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
    if (!QuorumWait.completes(granted, leftMillis)) {
      throw new DatabaseException(
          SqlState.LOCK_NOT_AVAILABLE,
          "the shards cannot be changed now: the open transactions that write to them do not end");
    }
    granted.join();
  }
}
