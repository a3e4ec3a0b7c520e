package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How one transaction reaches the shards: in this process, or across a cluster. Confined to the
 * transaction's thread, except that branches on different shards may begin at once.
 */
public interface ShardAccess {
  /** A new snapshot, which may lack the commits of the last {@code staleMillis}. */
  DatabaseState.Published snapshot(long staleMillis);

  /** Begins a branch. */
  Branch begin(int shard, BranchOperations.Start start, Branches transaction);

  /**
   * Begins a branch whose first use is {@link Branch#write}, and may leave that to its request.
   *
   * @param mayLag whether it may begin in an older snapshot
   */
  default Branch beginForWrite(
      int shard, BranchOperations.Start start, Branches transaction, boolean mayLag) {
    return begin(shard, start, transaction);
  }

  /**
   * Does some reads at once. The answer is null for a shard that is better read through a branch,
   * or that has failed to answer.
   */
  default List<SnapshotRead.@Nullable Answer> read(
      BranchOperations.Snapshot snapshot, List<SnapshotRead> reads) {
    return Collections.nCopies(reads.size(), null);
  }

  /** Whether a shard can {@link #runAlone} now. */
  default boolean runsAlone(int shard) {
    return false;
  }

  /**
   * Runs a task of a read-only transaction without a lasting branch, which saves the requests that
   * begin and end one.
   *
   * @param otherwise runs it instead if it fails with 40001 before its first rows
   */
  default BatchCursor runAlone(
      int shard,
      BranchOperations.Start start,
      Catalog catalog,
      ShardTask task,
      Supplier<BatchCursor> otherwise) {
    return otherwise.get();
  }

  /** Notes that it inserts some rows into a shard. */
  default void countRows(int shard, int rows) {}

  /** Whether a branch that moves to a new snapshot may have to wait for pending commits. */
  default boolean snapshotsWait() {
    return false;
  }

  /** Notes that a branch has committed the transaction together with its write. */
  default void committed(Branch branch, long timestamp) {}

  /** Does a step for each of some shards; at once, if steps wait for the network. */
  void forEach(int[] shards, IntConsumer step);

  /** As {@link Transaction#setCaller}. */
  void setCaller(Object caller, LockWait wait, boolean ofOneStatement);

  /**
   * Has the transactions that begin in the next seconds lock their tables on shard 0 first, on
   * every node. A schema change can then lock the other shards without a deadlock.
   */
  default void orderWriters() {}

  /** Whether this is such a transaction. */
  default boolean isOrdered() {
    return false;
  }

  /**
   * Says whether the transaction needs no snapshot. If that lasts, its branches on other nodes
   * release theirs.
   */
  default void setIdle(boolean idle) {}

  /** Whether shard 0 must take part in the commit, for the sake of its sequences. */
  boolean commitsSequences();

  /** Commits, and returns the timestamp. */
  long commit(Commit commit);

  /** Ends a branch. It does not fail. */
  void end(Branch branch);

  /** Returns when the branches that were ended have released their locks. */
  void finish();

  /**
   * What to commit.
   *
   * @param participants in the order of their shards
   * @param crossChecked whether a constraint has looked for rows on another shard than its own
   * @param validation given the newest catalog while no participant can change it; may raise 40001
   */
  record Commit(
      List<Branch> participants,
      boolean crossChecked,
      boolean serializable,
      CommitWait waiting,
      Consumer<CatalogVersion> validation) {}
}
