package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.table.state.DatabaseState;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * One transaction's access to shards that are all in this process, and share shard 0's lock table.
 */
final class GroupAccess implements ShardAccess {
  private final ShardGroup group;
  private final TransactionLocks locks;
  private long unsafeCeilings;

  GroupAccess(ShardGroup group) {
    this.group = group;
    this.locks = new TransactionLocks(group.member(0).system.locks());
  }

  @Override
  public DatabaseState.Published snapshot(long staleMillis) {
    return group.snapshot();
  }

  @Override
  public Branch begin(int shard, BranchOperations.Start start, Branches transaction) {
    LocalBranch.SnapshotSource snapshots =
        snapshot -> {
          group.awaitApplied(shard, snapshot.timestamp());
          return transaction.snapshot().catalog();
        };
    LocalBranch branch =
        new LocalBranch(
            shard,
            group.member(shard).system,
            start,
            snapshots,
            new LocalBranch.Owner(
                transaction.id(), new TransactionLocks(locks, shard), group::nextTimestamp));
    branch.setScope(transaction.scope(shard));
    return branch;
  }

  @Override
  public void forEach(int[] shards, IntConsumer step) {
    Arrays.stream(shards).forEach(step);
  }

  @Override
  public void setCaller(Object caller, LockWait wait, boolean ofOneStatement) {
    locks.setCaller(caller, wait, ofOneStatement);
  }

  @Override
  public boolean commitsSequences() {
    unsafeCeilings = group.unsafeCeilings();
    return unsafeCeilings > 0;
  }

  @Override
  public long commit(Commit commit) {
    List<LocalBranch> participants =
        commit.participants().stream().map(LocalBranch.class::cast).toList();
    return new JointCommit(group, participants, unsafeCeilings)
        .run(commit.waiting(), commit.validation());
  }

  @Override
  public void end(Branch branch) {
    ((LocalBranch) branch).end();
  }

  @Override
  public void finish() {
    locks.release();
  }
}
