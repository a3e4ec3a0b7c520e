package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.SchemaChange;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The locks that the transaction of a new shard map takes so as not to abort writers. Those that
 * arrive meanwhile wait, and then use the new map. Stateless.
 */
final class ShardedWriters {
  private static final Duration FOR_ALL = Duration.ofSeconds(1);
  private static final Duration FOR_REPEATED = Duration.ofSeconds(10);

  private ShardedWriters() {}

  /** Locks out all writers of distributed tables; 55P03 if they do not end soon. */
  static void lockOut(Transaction transaction) {
    waitAtMost(
        transaction,
        FOR_ALL,
        SqlState.LOCK_NOT_AVAILABLE,
        "the open transactions that write to them do not end");
    SchemaChange change = transaction.beginSchemaChange(SchemaChange.Watcher.NONE);
    transaction
        .catalog()
        .sharding()
        .distributions()
        .forEach(distribution -> change.addWritersOf(distribution.tableId()));
    change.lock();
  }

  /**
   * Waits for the statements that hold a {@link Transaction#PLACEMENT}, such as those that have
   * already lost twice and might otherwise never end; 55000 if that takes long.
   */
  static void awaitRepeated(Transaction transaction) {
    waitAtMost(
        transaction,
        FOR_REPEATED,
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "a running transaction has paused the moves of rows; see sys.locks, and try again later");
    Catalog catalog = transaction.catalog();
    for (Distribution distribution : catalog.sharding().distributions()) {
      TableDefinition table = requireNonNull(catalog.table(distribution.tableId()));
      var _ = transaction.claim(table, Transaction.PLACEMENT, LockStrength.EXCLUSIVE, true);
    }
  }

  private static void waitAtMost(
      Transaction transaction, Duration patience, SqlState state, String reason) {
    long endNanos = System.nanoTime() + patience.toNanos();
    LockWait wait =
        granted -> {
          long leftMillis = TimeUnit.NANOSECONDS.toMillis(endNanos - System.nanoTime());
          if (!QuorumWait.completes(granted, leftMillis)) {
            throw new DatabaseException(state, "the shards cannot be changed now: " + reason);
          }
          granted.join();
        };
    transaction.setCaller(wait, wait, true);
  }
}
