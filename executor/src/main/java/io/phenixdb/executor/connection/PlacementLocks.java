package io.phenixdb.executor.connection;

import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.LockStrength;
import io.phenixdb.storage.engine.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the moves of rows between shards until a transaction ends. A move is a concurrent
 * transaction, so it could otherwise fail a statement with 40001. Stateless.
 */
final class PlacementLocks {
  private PlacementLocks() {}

  /**
   * Locks the placement of the tables that the rebalancer may work on, waiting for its current
   * step.
   *
   * @param keepsMap whether the shard map must stay too. A change of it needs the placement of all
   *     tables, so that of the first one is enough.
   * @return whether it locked any; the snapshot may then be older than that step
   */
  static boolean take(Transaction transaction, PlannedStatement statement, boolean keepsMap) {
    Catalog catalog = transaction.catalog();
    if (!catalog.sharding().hasShards() || onlyAppends(statement, catalog)) {
      return false;
    }
    boolean locked = false;
    for (Distribution distribution : catalog.sharding().distributions()) {
      if ((distribution.moving() != null || isRetrained(distribution) || (keepsMap && !locked))
          && catalog.table(distribution.tableId()) instanceof TableDefinition table) {
        locked |= transaction.claim(table, Transaction.PLACEMENT, LockStrength.SHARED, true);
      }
    }
    return locked;
  }

  private static boolean isRetrained(@Nullable Distribution distribution) {
    return distribution != null && distribution.kind() == Distribution.Kind.SIMILARITY;
  }

  /**
   * A plain COPY cannot conflict with a move, and continuous loading must not starve the
   * rebalancer.
   */
  private static boolean onlyAppends(PlannedStatement statement, Catalog catalog) {
    if (!(statement instanceof Command.CopyFrom copy)) {
      return false;
    }
    TableDefinition table = copy.table();
    return table.validTime() == null
        && table.foreignKeys().isEmpty()
        && catalog.triggersOf(table.id()).isEmpty()
        && catalog.indexesOf(table.id()).stream().allMatch(index -> index.constraint() == null)
        && !isRetrained(catalog.sharding().of(table.id()));
  }
}
