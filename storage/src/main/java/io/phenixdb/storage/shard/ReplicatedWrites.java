package io.phenixdb.storage.shard;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.read.ScanRequest;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.Branches;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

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
  long[] update(long[] rowIds, Batch rows, BitSet changed) {
    Batch keys = primaryKeys(rowIds, rows.size());
    long[] versions = branches.home().update(table(), rowIds, rows, changed);
    releaseCopies(
        keys,
        table().keys().stream().flatMap(key -> key.columns().stream()).anyMatch(changed::get));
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
    for (BranchOperations branch : router.others().mapToObj(branches::consult).toList()) {
      long[] rowIds = branch.rows().lookup(table(), primaryKey()).find(keys);
      if (Arrays.stream(rowIds).anyMatch(rowId -> rowId == 0)) {
        throw withoutKey(); // The key is a new column, which is still NULL.
      }
      branch.release(table(), rowIds, removesKeys);
    }
  }
}
