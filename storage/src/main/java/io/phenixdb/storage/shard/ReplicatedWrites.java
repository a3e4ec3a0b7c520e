package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.ChangedKeys;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes to a table that every shard has a copy of. Shard 0 takes the locks, checks the constraints
 * and keeps the history. The caller undoes a write that fails.
 */
record ReplicatedWrites(Branches branches, Router router) {
  private TableDefinition table() {
    return router.table();
  }

  private TableReader original() {
    return branches.consult(0).rows().reader(table());
  }

  /** Inserts into the table or its history. */
  long[] insert(TableDefinition target, Batch rows) {
    return copy(branches.home().insert(target, rows));
  }

  /** As {@link Transaction#delete}. */
  void delete(long[] rowIds, int count) {
    Batch keys = primaryKeys(rowIds, count);
    branches.home().delete(table(), rowIds, count);
    releaseCopies(keys, true);
  }

  /** As {@link Transaction#update}. */
  long[] update(long[] rowIds, Batch rows, BitSet assigned) {
    BitSet changed = new ShardedKeyLocks(branches, router).changed(rowIds, rows, assigned);
    Batch keys = primaryKeys(rowIds, rows.size());
    long[] versions = branches.home().update(table(), rowIds, rows, changed);
    releaseCopies(keys, ChangedKeys.removesKeys(table(), changed));
    return copy(versions);
  }

  /** Gives all rows to the shards from one on, which have none yet. */
  void fill(int firstShard) {
    branches.on(0).operations().dependOn(table());
    Batches.forEach(
        original(),
        ScanRequest.of(Batches.allColumns(table())),
        rows ->
            router
                .others()
                .filter(shard -> shard >= firstShard)
                .forEach(shard -> send(rows, shard)));
  }

  private long[] copy(long[] rowIds) {
    if (rowIds.length > 0) {
      Batch rows = Batches.peek(original(), rowIds, Batches.allColumns(table()));
      router.others().forEach(shard -> send(rows, shard));
    }
    return rowIds;
  }

  /** The constraints of the rows hold already. */
  private void send(Batch rows, int shard) {
    long[] unused = branches.on(shard).operations().receive(table(), rows, new BitSet());
  }

  private List<Integer> primaryKey() {
    KeyDefinition key = table().primaryKey();
    if (key == null) {
      throw withoutKey();
    }
    return key.columns();
  }

  private DatabaseException withoutKey() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "rows of replicated table "
            + table().name()
            + " cannot change while it has no primary key, or while a column of that key is replaced");
  }

  private Batch primaryKeys(long[] rowIds, int count) {
    TableReader reader = original();
    long[] standing =
        branches
            .consult(0)
            .visibleRows(table(), Arrays.stream(rowIds, 0, count).distinct().toArray());
    return Batches.peek(reader, standing, Batches.ordinals(primaryKey()));
  }

  private void releaseCopies(Batch keys, boolean removesKeys) {
    router
        .others()
        .forEach(shard ->
            branches.consult(shard).release(table(), findCopies(keys, shard), removesKeys));
  }

  /** The ids of the copies of some visible rows, by shard. */
  Map<Integer, long[]> copiesOf(long[] rowIds) {
    Batch keys = Batches.peek(original(), rowIds, Batches.ordinals(primaryKey()));
    return router
        .others()
        .boxed()
        .collect(Collectors.toMap(shard -> shard, shard -> findCopies(keys, shard)));
  }

  private long[] findCopies(Batch keys, int shard) {
    long[] rowIds = branches.consult(shard).rows().lookup(table(), primaryKey()).find(keys);
    for (int row = 0; row < rowIds.length; row++) {
      if (rowIds[row] == 0) {
        throw missingCopy(keys, row, shard);
      }
    }
    return rowIds;
  }

  private DatabaseException missingCopy(Batch keys, int row, int shard) {
    if (IntStream.range(0, keys.width()).anyMatch(column -> keys.column(column).isNull(row))) {
      return withoutKey(); // The key is a new column, which is still NULL.
    }
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        "shard %s lacks its copy of a row of replicated table %s; recreate the table with CREATE TABLE ... AS"
            .formatted(shard, table().name()));
  }
}
