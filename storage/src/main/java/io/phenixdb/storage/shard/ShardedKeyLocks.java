package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.DuplicateAction;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.ChangedKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends key locks to the shards. A key that determines the shard is locked there. Any other is
 * locked on the table's first shard while no row has it, so that its inserters meet wherever their
 * rows go.
 */
record ShardedKeyLocks(Branches branches, Router router) {
  /** Up to so many keys are locked in their given order, even if each needs a message. */
  private static final int ORDERED_KEYS = 128;

  /** A larger plain insert only publishes its keys where its rows are. */
  private static final int MAX_INSERTED_KEYS = 1_024;

  /** As {@link Transaction#lockKeys}. */
  void lock(int key, Batch values, DuplicateAction action) {
    for (RowGroup group : route(key, values, action)) {
      Branch branch = branches.on(group.shard());
      if (action != DuplicateAction.FAIL && branch.revision() == 0) {
        branches.missKeyLocks();
      }
      branch.transaction().lockKeys(router.table(), key, group.select(values), action);
    }
  }

  /** Locks the new keys of some rows that do not determine the shard. */
  void lockSpanning(Batch rows, @Nullable BitSet changed) {
    for (int key = 0; rows.size() <= MAX_INSERTED_KEYS && key < router.table().keyCount(); key++) {
      if (spans(router.table().key(key), changed)) {
        lock(
            key,
            rows.project(Batches.ordinals(router.table().key(key).columns())),
            DuplicateAction.FAIL);
      }
    }
  }

  /** Whether a write of some columns, null for all, may bring a key that another shard has. */
  boolean spans(KeyDefinition key, @Nullable BitSet changed) {
    return !router.isDeterminedBy(key.columns())
        && (changed == null || key.columns().stream().anyMatch(changed::get));
  }

  /** The columns that an update changes, as far as other shards are concerned. */
  BitSet changed(long[] rowIds, Batch rows, BitSet assigned) {
    TableDefinition table = router.table();
    return table.keys().stream().noneMatch(key -> spans(key, assigned))
            || ChangedKeys.isRedefined(table, branches.catalog(), branches.committedCatalog())
        ? assigned
        : ChangedKeys.narrow(reader(), rowIds, rows, assigned);
  }

  private TableReader reader() {
    return new ShardedTableReader(
        router, shard -> branches.on(shard).transaction().read(router.table()));
  }

  private List<RowGroup> route(int key, Batch values, DuplicateAction action) {
    List<Integer> ordinals = router.table().key(key).columns();
    int[] shards = new int[values.size()];
    if (router.isDeterminedBy(ordinals)) {
      ColumnVector[] columns = Batches.columns(values);
      Arrays.setAll(shards, row -> router.shardOf(ordinals, columns, row));
      return RowGroup.of(shards);
    }
    long[] rowIds = new long[shards.length];
    Arrays.fill(rowIds, TableReader.NO_ROW);
    if (action != DuplicateAction.FAIL && !router.isAtHome()) {
      reader().lookup(key, values, rowIds);
    }
    Arrays.setAll(
        shards,
        row ->
            rowIds[row] == TableReader.NO_ROW
                ? router.shards()[0]
                : ShardRowIds.shard(rowIds[row]));
    return shards.length <= ORDERED_KEYS ? runs(shards) : RowGroup.of(shards);
  }

  private static List<RowGroup> runs(int[] shards) {
    List<RowGroup> runs = new ArrayList<>();
    for (int from = 0, to = 1; to <= shards.length; to++) {
      if (to == shards.length || shards[to] != shards[from]) {
        runs.add(new RowGroup(shards[from], IntStream.range(from, to).toArray()));
        from = to;
      }
    }
    return runs;
  }
}
