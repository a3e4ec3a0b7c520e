package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.transaction.BranchWrite;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.KeyProbing;
import io.phenixdb.storage.transaction.ShippedWrites;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Writes to a table whose rows are each on one shard. The caller undoes a write that fails. */
record PartitionedWrites(Branches branches, Router router) {
  private TableDefinition table() {
    return router.table();
  }

  private ShardedKeyLocks keys() {
    return new ShardedKeyLocks(branches, router);
  }

  private Transaction on(RowGroup group) {
    return branches.on(group.shard()).transaction();
  }

  /**
   * As {@link Transaction#insert}. Each shard gets its rows in one request. If a key may be taken,
   * all shards are consulted for the remaining rows, and take part in the commit.
   *
   * @param mayProbe whether the shards can check unique keys by {@link KeyProbing}
   * @param validation as for {@link ShippedWrites#write}
   */
  long[] insert(Batch rows, boolean mayProbe, @Nullable Consumer<CatalogVersion> validation) {
    List<Integer> spanning = keys().spanning();
    List<RowGroup> groups = RowGroup.of(router.place(rows));
    long[] rowIds = new long[rows.size()];
    int done = 0;
    if (spanning.isEmpty() || (mayProbe && rows.size() <= ShardedKeyLocks.MAX_INSERTED_KEYS)) {
      Consumer<CatalogVersion> ofLast = groups.size() == 1 ? validation : null;
      while (done < groups.size()
          && tryInsert(groups.get(done), rows, spanning, ofLast) instanceof long[] local) {
        groups.get(done++).scatter(local, rowIds);
      }
    }
    if (done < groups.size()) {
      int[] rest =
          groups.stream()
              .skip(done)
              .flatMapToInt(group -> IntStream.of(group.positions()))
              .sorted()
              .toArray();
      long[] ids = insertConsulting(done == 0 ? rows : rows.select(rest, rest.length));
      for (int i = 0; i < rest.length; i++) {
        rowIds[rest[i]] = ids[i];
      }
    }
    return rowIds;
  }

  /** The local ids of a group's rows, or null if they were not inserted. */
  private long @Nullable [] tryInsert(
      RowGroup group,
      Batch rows,
      List<Integer> spanning,
      @Nullable Consumer<CatalogVersion> validation) {
    int[] others =
        spanning.isEmpty()
            ? new int[0]
            : Arrays.stream(router.shards()).filter(shard -> shard != group.shard()).toArray();
    BranchWrite write = new BranchWrite.Insert(table(), group.select(rows), spanning, others);
    List<Batch> output = branches.shipped().write(group.shard(), write, validation);
    return !output.isEmpty() ? ((LongColumn) output.getFirst().column(0)).values() : null;
  }

  private long[] insertConsulting(Batch rows) {
    keys().lockSpanning(rows, null);
    long[] rowIds = new long[rows.size()];
    for (RowGroup group : RowGroup.of(router.place(rows))) {
      group.scatter(on(group).insert(table(), group.select(rows)), rowIds);
    }
    requireUnique(rowIds, rows, null);
    return rowIds;
  }

  /** Loads versions into the table's history, and returns the ids of those that are current. */
  long[] insertVersions(TableDefinition history, Batch versions) {
    LongStream.Builder current = LongStream.builder();
    for (RowGroup group : RowGroup.of(router.place(versions))) {
      long[] local = on(group).insert(history, group.select(versions));
      long[] rowIds = ShardRowIds.global(group.shard(), local, local.length);
      requireUnique(rowIds, wholeRows(group.shard(), local), null);
      Arrays.stream(rowIds).forEach(current);
    }
    return current.build().toArray();
  }

  /** As {@link Transaction#delete}. */
  void delete(long[] rowIds, int count) {
    for (RowGroup group : RowGroup.of(rowIds, count)) {
      on(group).delete(table(), group.localIds(rowIds), group.size());
    }
  }

  /**
   * As {@link Transaction#update}. Each row is replaced in its shard, which records history and
   * referential actions. A new version that belongs elsewhere then moves there.
   */
  long[] update(long[] rowIds, Batch rows, BitSet assigned) {
    BitSet changed = keys().changed(rowIds, rows, assigned);
    keys().lockSpanning(rows, changed);
    long[] versions = new long[rows.size()];
    for (RowGroup group : RowGroup.of(rowIds, rows.size())) {
      group.scatter(
          on(group).update(table(), group.localIds(rowIds), group.select(rows), changed), versions);
    }
    if (router.mayMove(changed)) {
      boolean ofCommitted = Arrays.stream(rowIds, 0, rows.size()).allMatch(rowId -> rowId > 0);
      move(versions, router.place(rows), ofCommitted ? changed : null);
    }
    requireUnique(versions, rows, changed);
    return versions;
  }

  /**
   * Moves row versions that are not on their target shards, and replaces their ids.
   *
   * @param unchecked the columns whose constraints the targets must check; null for all
   */
  void move(long[] rowIds, int[] targets, @Nullable BitSet unchecked) {
    int[] sources = new int[rowIds.length];
    Arrays.setAll(
        sources,
        row ->
            ShardRowIds.shard(rowIds[row]) == targets[row]
                ? Router.ANY
                : ShardRowIds.shard(rowIds[row]));
    List<RowGroup> leaving = RowGroup.of(sources);
    // All leave first, since one may take the key that another had.
    leaving.forEach(group ->
        branches.on(group.shard()).operations().release(table(), group.localIds(rowIds), false));
    for (RowGroup source : leaving) {
      Batch rows = wholeRows(source.shard(), source.localIds(rowIds));
      long[] moved = new long[source.size()];
      for (RowGroup target :
          RowGroup.of(Arrays.stream(source.positions()).map(row -> targets[row]).toArray())) {
        target.scatter(
            branches
                .on(target.shard())
                .operations()
                .receive(table(), target.select(rows), unchecked),
            moved);
      }
      for (int i = 0; i < moved.length; i++) {
        rowIds[source.positions()[i]] = moved[i];
      }
    }
  }

  private Batch wholeRows(int shard, long[] localIds) {
    return Batches.peek(
        branches.on(shard).transaction().read(table()), localIds, Batches.allColumns(table()));
  }

  /**
   * Checks new rows against the other shards, for the unique keys that do not determine the shard.
   */
  private void requireUnique(long[] rowIds, Batch rows, @Nullable BitSet changed) {
    for (KeyDefinition key : table().keys()) {
      if (!keys().spans(key, changed)) {
        continue;
      }
      Batch values = rows.project(Batches.ordinals(key.columns()));
      for (RowGroup group : RowGroup.of(rowIds, rowIds.length)) {
        Batch own = group.select(values);
        Arrays.stream(router.shards())
            .filter(shard -> shard != group.shard())
            .forEach(shard -> branches.consult(shard).requireAbsent(table(), key, own));
      }
    }
  }
}
