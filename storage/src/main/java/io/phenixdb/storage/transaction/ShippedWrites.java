package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the {@link BranchWrite}s of one transaction to its shards. One request begins the branch if
 * necessary, writes, and may commit. Confined to the transaction's thread.
 */
public final class ShippedWrites {
  private final Branches branches;
  private final ShardAccess access;
  private final TransactionSystem home;
  private long commitTimestamp;

  ShippedWrites(Branches branches, ShardAccess access, TransactionSystem home) {
    this.branches = branches;
    this.access = access;
    this.home = home;
  }

  /**
   * Does a write on one shard.
   *
   * @param validation as for {@link Branches#commit} if that follows at once, and else null
   * @return its output
   */
  public List<Batch> write(
      int shard, BranchWrite write, @Nullable Consumer<CatalogVersion> validation) {
    long startNanos = System.nanoTime();
    if (write instanceof BranchWrite.Insert insert) {
      access.countRows(shard, insert.rows().size());
    }
    Long commitsUnder = null;
    if (validation != null && branches.canCommitAlone(shard)) {
      CatalogVersion known = home.state().published().catalog();
      validation.accept(known);
      commitsUnder = known.version();
    }
    Branch branch = branches.forWrite(shard, write.toleratesLag() && mayLag(commitsUnder != null));
    BranchWrite.Result result = send(branch, write, commitsUnder);
    if (result == null) {
      branches.drop(branch);
      branch = branches.on(shard);
      result = requireNonNull(send(branch, write, commitsUnder));
    }
    if (result.commitTimestamp() != 0) {
      commitTimestamp = result.commitTimestamp();
      access.committed(branch, commitTimestamp);
      home.sequencer().finish(null, startNanos);
    }
    return result.output();
  }

  private BranchWrite.@Nullable Result send(
      Branch branch, BranchWrite write, @Nullable Long commitsUnder) {
    return branch.write(write, new BranchWrite.Options(branches.lagOf(branch), commitsUnder));
  }

  /** A transaction that keeps its snapshot would later read what its write has not met. */
  private boolean mayLag(boolean isOnlyWrite) {
    IsolationLevel isolation = branches.mode().isolation();
    return access.snapshotsWait()
        && !branches.hasSavedSnapshot()
        && (isolation.hasStatementSnapshots()
            || (isOnlyWrite && isolation != IsolationLevel.SERIALIZABLE));
  }

  /** The timestamp of a commit that went with the last write, or 0. */
  long commitTimestamp() {
    return commitTimestamp;
  }

  /** Raises 08007 after such a commit, so that the client does not assume a rollback. */
  void requireUncommitted() {
    if (commitTimestamp != 0) {
      throw new DatabaseException(
          SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
          "the statement was committed, but its result was lost; do not run it again");
    }
  }
}
