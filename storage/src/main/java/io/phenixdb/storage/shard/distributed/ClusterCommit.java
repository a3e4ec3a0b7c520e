package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.ShardAccess;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator's side of a commit: it validates, and runs the {@link CommitProtocol} if several
 * shards take part. Used for one commit.
 *
 * <p>The coordinator stores nothing and never decides on an abort: see {@link IntentRecovery}.
 */
record ClusterCommit(
    ClusterNode node, ShardAccess.Commit commit, Function<Branch, BranchService> services) {

  /** How long a commit tries the queues before it locks the sequencers. */
  private static final long QUEUE_PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long FIRST_PAUSE_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
  private static final long LAST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(16);

  /** How the participants get the commit's place in their logs. */
  private enum Ordering {
    /** By their queues. Each validates in its turn, and nothing is locked across a message. */
    QUEUES,

    /** By their queues. All hold their turns until all have validated. */
    HELD_TURNS,

    /** By locking their sequencers in the order of the shards. */
    LOCKS
  }

  /** A participant's queue is closed, and no participant has logged. */
  private static final class QueueClosed extends RuntimeException {
    private static final long serialVersionUID = 1;

    QueueClosed() {
      super(null, null, false, false);
    }
  }

  /** Commits, and returns the timestamp. */
  long run() {
    return RemoteWait.uninterruptibly(this::commitAll);
  }

  private long commitAll() {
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
    List<Leader> leaders = leaders(Ordering.LOCKS);
    if (canQueue()) {
      logLargeRows(leaders);
    }
    CommitProtocol.Logging logging = canQueue() ? logThroughQueues() : null;
    if (logging == null) {
      logging = log(leaders, Ordering.LOCKS);
    }
    Intent intent = logging.intent();
    try {
      QuorumWait.join(logging.logged());
    } catch (DatabaseException failure) {
      leaders.forEach(leader -> CommitProtocol.started(leader.service()::end));
      node.recovery().requireCommitted(intent, failure);
      return intent.timestamp();
    }
    QuorumWait.completes(new CommitProtocol(leaders).commit(intent), QuorumWait.LIMIT_MILLIS);
    return intent.timestamp();
  }

  /** Taking the turns in the order of the shards prevents deadlocks between large commits. */
  private void logLargeRows(List<Leader> leaders) {
    List<Leader> large =
        leaders.stream().filter(leader -> leader.branch().status().large()).toList();
    if (!large.isEmpty()) {
      large.forEach(leader -> leader.service().takeRowsTurn());
      var _ =
          node.peers()
              .inParallel(
                  large,
                  leader -> {
                    leader.service().logRows();
                    return leader;
                  });
    }
  }

  private boolean canQueue() {
    return !(commit.participants().getFirst() instanceof LocalBranch home && home.changesCatalog());
  }

  /** Null if the queues stay closed. A commit must not wait for one while it is in another. */
  private CommitProtocol.@Nullable Logging logThroughQueues() {
    // An abort after some have logged delays their shards, so what often fails validates first.
    Ordering ordering =
        commit.crossChecked() || commit.serializable() ? Ordering.HELD_TURNS : Ordering.QUEUES;
    List<Leader> leaders = leaders(ordering);
    long end = System.nanoTime() + QUEUE_PATIENCE_NANOS;
    for (long pause = FIRST_PAUSE_NANOS; System.nanoTime() - end < 0; pause *= 2) {
      try {
        return log(leaders, ordering);
      } catch (QueueClosed closed) {
        leaders.forEach(leader -> leader.tell(BranchService::withdraw));
        pause = Math.min(pause, LAST_PAUSE_NANOS);
        LockSupport.parkNanos(pause);
      }
    }
    return null;
  }

  /** A queue can be entered in any order. The last participant saves a request if it is remote. */
  private List<Leader> leaders(Ordering ordering) {
    Stream<Leader> leaders =
        commit.participants().stream()
            .map(branch ->
                new Leader(branch, services.apply(branch), ordering, !commit.crossChecked()));
    return ordering == Ordering.LOCKS
        ? leaders.toList()
        : leaders.sorted(Comparator.comparing(leader -> !leader.isLocal())).toList();
  }

  private CommitProtocol.Logging log(List<Leader> leaders, Ordering ordering) {
    CommitProtocol protocol = new CommitProtocol(leaders);
    long intentId = ThreadLocalRandom.current().nextLong() | 1;
    if (ordering != Ordering.HELD_TURNS && !commit.crossChecked()) {
      return QuorumWait.join(protocol.voteAndLog(intentId, this::validateAgainst));
    }
    CommitProtocol.Agreement agreement = QuorumWait.join(protocol.vote(intentId));
    validateAgainst(agreement.catalogVersion());
    if (ordering == Ordering.HELD_TURNS) {
      long timestamp = agreement.intent().timestamp();
      leaders.forEach(leader -> leader.tell(service -> service.reserveTurn(timestamp)));
      leaders.forEach(leader -> leader.service().awaitTurn(leader.validatesAlone()));
    }
    if (commit.crossChecked()) {
      crossCheck(leaders);
    }
    return protocol.log(agreement.intent());
  }

  /** Validates each locked participant against the others. */
  private static void crossCheck(List<Leader> leaders) {
    List<CommitParty> parties = leaders.stream().map(leader -> leader.service().party()).toList();
    for (int i = 0; i < leaders.size(); i++) {
      leaders.get(i).service().validate(CommitParty.others(parties, i));
    }
  }

  /** Voting blocks, because a branch is confined to the thread of its transaction. */
  private record Leader(
      Branch branch, BranchService service, Ordering ordering, boolean validatesAlone)
      implements CommitProtocol.Participant {
    /** Sends a pipelined call at once. */
    void tell(Consumer<BranchService> call) {
      call.accept(service);
      if (branch instanceof RemoteBranch remote) {
        remote.conversation().flush();
      }
    }

    private static <T> T entered(@Nullable T answer) {
      if (answer == null) {
        throw new QueueClosed();
      }
      return answer;
    }

    @Override
    public int shard() {
      return branch.shard();
    }

    @Override
    public boolean isLocal() {
      return service instanceof HostedBranch;
    }

    @Override
    public CompletableFuture<CommitProtocol.Vote> vote(long intentId) {
      return CompletableFuture.completedFuture(
          ordering == Ordering.LOCKS
              ? service.lock(intentId, validatesAlone)
              : entered(service.propose(intentId)));
    }

    @Override
    public CompletableFuture<Void> log(Intent intent) {
      return service.log(intent);
    }

    @Override
    public CompletableFuture<CommitProtocol.Logging> voteAndLog(CommitProtocol.Agreement others) {
      CompletableFuture<Void> logged = service.logged();
      Intent intent =
          ordering == Ordering.LOCKS
              ? service.lockAndLog(others)
              : entered(service.proposeAndLog(others));
      return CompletableFuture.completedFuture(new CommitProtocol.Logging(intent, logged));
    }

    @Override
    public CompletableFuture<Void> commit(Intent intent, boolean awaited) {
      if (awaited) {
        service.commit(intent);
        return service.applied();
      }
      tell(_ -> service.commit(intent));
      return CompletableFuture.completedFuture(null);
    }
  }
}
