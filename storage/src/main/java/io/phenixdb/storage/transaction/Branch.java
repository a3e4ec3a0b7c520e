package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * The part of a distributed transaction on one shard, in this process or on another node. Its row
 * ids are local to the shard. Confined to the transaction's thread.
 */
public interface Branch {
  /** The number of the shard. */
  int shard();

  /**
   * Reads and writes the shard. {@link Branches} does all that concerns the transaction as a whole.
   */
  Transaction transaction();

  /** What a branch does beyond an ordinary transaction. */
  BranchOperations operations();

  /** What it has done so far. Asking costs no message. */
  Status status();

  /** Whether it was on another node, and has ended there. */
  default boolean isLost() {
    return false;
  }

  /** As {@link Transaction#run}. */
  BatchCursor run(ShardTask task);

  /**
   * Does a write.
   *
   * @return null if it turns out not to have begun
   */
  BranchWrite.@Nullable Result write(BranchWrite write, BranchWrite.Options options);

  /**
   * The state of a branch.
   *
   * @param position as {@link Transaction#position}
   * @param participates whether it has writes, serializable reads or locks to validate
   * @param constrained whether it has written to a table with constraints that involve other rows
   * @param large whether its commit logs its rows early
   */
  record Status(
      int position, boolean writes, boolean participates, boolean constrained, boolean large) {
    /** The status as one number. */
    public long packed() {
      return (long) position << 4
          | (large ? 8 : 0)
          | (writes ? 4 : 0)
          | (participates ? 2 : 0)
          | (constrained ? 1 : 0);
    }

    /** The inverse of {@link #packed}. */
    public static Status of(long packed) {
      return new Status(
          (int) (packed >>> 4),
          (packed & 4) != 0,
          (packed & 2) != 0,
          (packed & 1) != 0,
          (packed & 8) != 0);
    }
  }
}
