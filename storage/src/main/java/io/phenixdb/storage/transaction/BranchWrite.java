package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.ShardTask;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A write that needs nothing but its shard, and so takes one request to another node. */
public sealed interface BranchWrite {

  /**
   * Whether it may run in an older snapshot than its statement's, and so need not wait for the
   * shard's pending commits. These hold locks on all that they change. If such a write succeeds in
   * writing, it has therefore seen what the statement's snapshot has. Otherwise it runs again.
   */
  boolean toleratesLag();

  /**
   * Inserts rows. Its output is a column of their ids. It has none, and has inserted nothing, if a
   * probe finds that another transaction may have one of their keys.
   *
   * @param probedKeys the positions of the unique keys that {@link KeyProbing} checks
   * @param otherShards those that may have the keys
   */
  record Insert(TableDefinition table, Batch rows, List<Integer> probedKeys, int[] otherShards)
      implements BranchWrite {
    @Override
    public boolean toleratesLag() {
      return true;
    }
  }

  /** Runs a task that changes rows. Its output is the task's. */
  record Task(ShardTask task) implements BranchWrite {
    @Override
    public boolean toleratesLag() {
      return task.writesOneRow();
    }
  }

  /**
   * What a write may do besides.
   *
   * @param lagsBehind the statement's snapshot if the branch may stay behind it, or null
   * @param commitsUnder a catalog version under which the same request may commit the branch, or
   *     null
   */
  record Options(BranchOperations.@Nullable Snapshot lagsBehind, @Nullable Long commitsUnder) {}

  /**
   * What a write has done.
   *
   * @param commitTimestamp 0 unless it has also committed its transaction
   */
  record Result(List<Batch> output, long commitTimestamp) {}
}
