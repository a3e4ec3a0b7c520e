package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.DuplicateAction;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.transaction.BranchWrite;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.KeyProbing;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of a transaction to the shards. A write that fails leaves nothing behind.
 *
 * @param probing null if all shards are in this process
 */
record ShardedWrites(Branches branches, Routing routing, @Nullable KeyProbing probing) {
  /** As {@link Transaction#insert}, or else as {@link Transaction#insertLast}. */
  long[] insert(TableDefinition table, Batch rows, boolean isLast) {
    TableDefinition owner = branches.catalog().ownerOfHistory(table.id());
    Router router = routing.writing(owner == null ? table : owner, isLast);
    if (router.isReplicated()) {
      return atomically(() -> new ReplicatedWrites(branches, router).insert(table, rows));
    }
    if (!router.isPartitioned()) {
      return branches.home().insert(table, rows);
    }
    PartitionedWrites writes = new PartitionedWrites(branches, router);
    return atomically(() ->
        owner == null
            ? writes.insert(rows, probing != null, validation(isLast))
            : writes.insertVersions(table, rows));
  }

  /** As {@link Transaction#modify}. */
  List<Batch> modify(TableDefinition table, int shard, ShardTask task, boolean isLast) {
    var _ = routing.writing(table, isLast);
    return branches.shipped().write(shard, new BranchWrite.Task(task), validation(isLast));
  }

  private @Nullable Consumer<CatalogVersion> validation(boolean isLast) {
    return isLast ? routing::validate : null;
  }

  /** As {@link Transaction#lockKeys}. */
  void lockKeys(TableDefinition table, int key, Batch values, DuplicateAction action) {
    ShardedKeyLocks locks = new ShardedKeyLocks(branches, routing.writing(table));
    locks.lock(key, values, action);
    if (probing != null && action != DuplicateAction.FAIL) {
      locks.awaitProbingInserters(key, values, action, probing);
    }
  }

  void delete(TableDefinition table, long[] rowIds, int count) {
    Router router = routing.writing(table);
    long[] unused =
        atomically(() -> {
          if (hasCopies(router)) {
            new ReplicatedWrites(branches, router).delete(rowIds, count);
          } else {
            new PartitionedWrites(branches, router).delete(rowIds, count);
          }
          return rowIds;
        });
  }

  long[] update(TableDefinition table, long[] rowIds, Batch rows, BitSet changed) {
    Router router = routing.writing(table);
    if (hasCopies(router)) {
      return atomically(() -> new ReplicatedWrites(branches, router).update(rowIds, rows, changed));
    }
    return router.isAtHome()
        ? branches.home().update(table, rowIds, rows, changed)
        : atomically(() -> new PartitionedWrites(branches, router).update(rowIds, rows, changed));
  }

  /** The history of a replicated table is on shard 0 alone. */
  private boolean hasCopies(Router router) {
    return router.isReplicated()
        && branches.catalog().versioningOfHistory(router.table().id()) == null;
  }

  /**
   * Changes the catalog, and gives the replicated tables to the shards that lack them afterwards.
   */
  void changeCatalog(Runnable change) {
    Sharding before = branches.catalog().sharding();
    change.run();
    Sharding after = branches.catalog().sharding();
    for (Distribution distribution : after.distributions()) {
      int copies = before.of(distribution.tableId()) == null ? 0 : before.groupCount();
      if (!distribution.isPartitioned() && copies < after.groupCount()) {
        TableDefinition table = requireNonNull(branches.catalog().table(distribution.tableId()));
        new ReplicatedWrites(branches, routing.relyingOn(table)).fill(copies + 1);
      }
    }
  }

  private long[] atomically(Supplier<long[]> write) {
    int position = branches.position();
    try {
      return write.get();
    } catch (DatabaseException e) {
      branches.rollbackTo(position);
      throw e;
    }
  }
}
