package io.phenixdb.storage.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.transaction.Branches;
import java.util.BitSet;
import java.util.function.Supplier;

/** Sends the writes of a transaction to the shards. A write that fails leaves nothing behind. */
record ShardedWrites(Branches branches, Routing routing) {
  long[] insert(TableDefinition table, Batch rows) {
    TableDefinition owner = branches.catalog().ownerOfHistory(table.id());
    Router router = routing.writing(owner == null ? table : owner);
    if (router.isReplicated()) {
      return atomically(() -> new ReplicatedWrites(branches, router).insert(table, rows));
    }
    if (!router.isPartitioned()) {
      return branches.home().insert(table, rows);
    }
    PartitionedWrites writes = new PartitionedWrites(branches, router);
    return atomically(
        () -> owner == null ? writes.insert(rows) : writes.insertVersions(table, rows));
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
      int copies = before.of(distribution.tableId()) == null ? 0 : before.map().count();
      if (!distribution.isPartitioned() && copies < after.map().count()) {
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
