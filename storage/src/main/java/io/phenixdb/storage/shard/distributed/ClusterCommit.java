package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.ShardAccess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * The coordinator's side of a commit: it validates, and runs the {@link CommitProtocol} if several
 * shards take part. Used for one commit.
 *
 * <p>The coordinator stores nothing and never decides on an abort: see {@link IntentRecovery}.
 */
record ClusterCommit(
    ClusterNode node, ShardAccess.Commit commit, Function<Branch, BranchService> services) {
  /** Commits, and returns the timestamp. */
  long run() {
    Branch first = commit.participants().getFirst();
    if (commit.participants().size() == 1) {
      return commitAlone(first);
    }
    return first instanceof LocalBranch home && home.changesCatalog()
        ? node.snapshots().changingCatalog(this::commitJointly)
        : commitJointly();
  }

  static DatabaseException inDoubt(DatabaseException cause) {
    return new DatabaseException(
        SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
        "it is not known yet whether the transaction was committed, because a shard became unavailable; look for its rows before you run it again",
        cause);
  }

  private long commitAlone(Branch branch) {
    CatalogVersion known = node.catalog();
    commit.validation().accept(known);
    boolean wasLost = branch.isLost();
    try {
      return services.apply(branch).commitAlone(known.version(), this::validateAgainst);
    } catch (DatabaseException e) {
      throw !wasLost && branch instanceof RemoteBranch remote && remote.conversation().wasCutOff()
          ? inDoubt(e)
          : e;
    }
  }

  private void validateAgainst(long catalogVersion) {
    CatalogVersion latest = node.awaitCatalog(catalogVersion);
    if (latest.version() != catalogVersion) {
      throw ShardParticipant.catalogChanged();
    }
    commit.validation().accept(latest);
  }

  private long commitJointly() {
    List<Leader> leaders =
        commit.participants().stream()
            .map(branch -> new Leader(branch, services.apply(branch), !commit.crossChecked()))
            .toList();
    CommitProtocol protocol = new CommitProtocol(leaders);
    long intentId = ThreadLocalRandom.current().nextLong() | 1;
    CommitProtocol.Logging logging =
        commit.crossChecked()
            ? protocol.log(crossCheck(QuorumWait.join(protocol.lock(intentId)), leaders))
            : QuorumWait.join(protocol.lockAndLog(intentId, this::validateAgainst));
    Intent intent = logging.intent();
    try {
      QuorumWait.join(logging.logged());
    } catch (DatabaseException failure) {
      leaders.forEach(leader -> CommitProtocol.started(leader.service()::end));
      node.recovery().requireCommitted(intent, failure);
      return intent.timestamp();
    }
    QuorumWait.completes(protocol.commit(intent), QuorumWait.LIMIT_MILLIS);
    return intent.timestamp();
  }

  /** Validates each locked participant against the others. */
  private Intent crossCheck(CommitProtocol.Agreement agreement, List<Leader> leaders) {
    validateAgainst(agreement.catalogVersion());
    List<CommitParty> parties = leaders.stream().map(leader -> leader.service().party()).toList();
    for (int i = 0; i < leaders.size(); i++) {
      leaders.get(i).service().validate(CommitParty.others(parties, i));
    }
    return agreement.intent();
  }

  /** Locking blocks, because a branch is confined to the thread of its transaction. */
  private record Leader(Branch branch, BranchService service, boolean validatesAlone)
      implements CommitProtocol.Participant {
    @Override
    public int shard() {
      return branch.shard();
    }

    @Override
    public boolean isLocal() {
      return service instanceof HostedBranch;
    }

    @Override
    public CompletableFuture<CommitProtocol.Vote> lock(long intentId) {
      return CompletableFuture.completedFuture(service.lock(intentId, validatesAlone));
    }

    @Override
    public CompletableFuture<Void> log(Intent intent) {
      return service.log(intent);
    }

    @Override
    public CompletableFuture<CommitProtocol.Logging> lockAndLog(CommitProtocol.Agreement others) {
      CompletableFuture<Void> logged = service.logged();
      return CompletableFuture.completedFuture(
          new CommitProtocol.Logging(service.lockAndLog(others), logged));
    }

    @Override
    public CompletableFuture<Void> commit(Intent intent, boolean awaited) {
      service.commit(intent);
      if (awaited) {
        return service.applied();
      }
      if (branch instanceof RemoteBranch remote) {
        remote.conversation().flush();
      }
      return CompletableFuture.completedFuture(null);
    }
  }
}
