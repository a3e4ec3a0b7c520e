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
import io.phenixdb.storage.transaction.KeyProbing;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends key locks to the shards. A key that determines the shard is locked there. Any other is
 * locked on the table's first shard while no row has it, so that its inserters meet wherever their
 * rows go. An inserter that uses {@link KeyProbing} locks it only where its row goes, and gives way
 * to those.
 */
record ShardedKeyLocks(Branches branches, Router router) {
  /** Up to this many keys are locked in their given order, even if each needs a message. */
  private static final int ORDERED_KEYS = 128;

  /** A larger plain insert only publishes its keys where its rows are. */
  static final int MAX_INSERTED_KEYS = 1_024;

  /** As {@link Transaction#lockKeys}. */
  void lock(int key, Batch values, DuplicateAction action) {
    for (RowGroup group : route(key, values, action)) {
      Branch branch = branches.on(group.shard());
      branch.transaction().lockKeys(router.table(), key, group.select(values), action);
    }
  }

  /**
   * Completes {@link #lock} for an upsert. An inserter that has probed the first shard before the
   * key was locked there holds its lock on another one.
   */
  void awaitProbingInserters(int key, Batch values, DuplicateAction action, KeyProbing probing) {
    TableDefinition table = router.table();
    if (router.isAtHome() || !router.isPartitioned() || !spans(table.key(key), null)) {
      return;
    }
    long[] rowIds = new long[values.size()];
    reader().lookup(key, values, rowIds);
    int[] absent =
        IntStream.range(0, rowIds.length)
            .filter(row -> rowIds[row] == TableReader.NO_ROW)
            .toArray();
    Batch fresh = values.select(absent, absent.length);
    int[] others = Arrays.stream(router.shards()).skip(1).toArray();
    if (absent.length > 0
        && !probing.areFree(branches.catalog().version(), table.id(), key, fresh, others)) {
      for (int shard : others) {
        branches.on(shard).transaction().lockKeys(table, key, fresh, action);
      }
    }
  }

  /** The positions of the unique keys that do not determine the shard. */
  List<Integer> spanning() {
    return IntStream.range(0, router.table().keyCount())
        .filter(key -> spans(router.table().key(key), null))
        .boxed()
        .toList();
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
      ColumnVector[] columns = values.columns();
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
