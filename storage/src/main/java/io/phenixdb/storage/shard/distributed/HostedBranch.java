package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.BranchCommit;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.ConstraintRows;
import io.phenixdb.storage.transaction.LocalBranch;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A branch on a replica of this node, for a coordinator on any node. Confined to one thread at a
 * time.
 */
final class HostedBranch implements BranchService, Conversation.Owned {
  private final ClusterNode node;
  private final CompletableFuture<Void> logged = new CompletableFuture<>();
  private @Nullable Begun begun;
  private @Nullable BranchCommit commit;
  private ShardParticipant.@Nullable Pending pending;
  private BranchCommit.@Nullable Appended appended;
  private boolean released;

  /** The coordinator's way to wait. */
  private final class Wait implements LockWait, LockWait.Timed {
    @Override
    public void await(CompletableFuture<Void> granted) {
      begun().waiting().await(granted);
    }

    @Override
    public boolean hasTimeout() {
      return branch().areWaitsTimed();
    }
  }

  private record Begun(
      ShardParticipant participant, long term, LocalBranch branch, LockWait waiting) {}

  HostedBranch(ClusterNode node) {
    this.node = node;
  }

  /** A branch for a coordinator on another node. */
  static HostedBranch serving(ClusterNode node, Conversation conversation) {
    HostedBranch hosted = new HostedBranch(node);
    conversation.useCatalog(
        () -> hosted.begun == null ? node.catalog() : hosted.branch().catalog());
    conversation.reportStatus(() ->
        hosted.begun == null || hosted.commit != null ? 0 : hosted.branch().status().packed());
    return hosted;
  }

  private Begun begun() {
    return requireNonNull(begun, "the branch has not begun");
  }

  LocalBranch branch() {
    return begun().branch();
  }

  @Override
  public boolean begin(
      int shard, BranchOperations.Start start, ConstraintRows rows, LockWait wait) {
    ShardParticipant participant = node.participant(shard);
    if (participant == null || !participant.leads()) {
      return false;
    }
    try {
      long term = participant.term();
      LocalBranch branch =
          new LocalBranch(
              shard,
              participant.system(),
              start,
              snapshot -> {
                participant.awaitSnapshot(snapshot.timestamp(), term);
                return participant.catalogOf(snapshot);
              });
      branch.setScope(node.coordinator().scope(branch, rows));
      begun = new Begun(participant, term, branch, wait);
      return true;
    } catch (DatabaseException e) {
      if (participant.leads()) {
        throw e;
      }
      return false;
    }
  }

  @Override
  public Transaction transaction() {
    return branch().transaction();
  }

  @Override
  public BranchOperations operations() {
    return branch();
  }

  @Override
  public void setCaller(String caller, boolean ofOneStatement) {
    transaction().setCaller(new NamedCaller(caller), new Wait(), ofOneStatement);
  }

  @Override
  public BatchCursor run(byte[] task, CompletableFuture<Void> unwanted) {
    ShardTask decoded = node.tasks().decode(task, branch().catalog());
    var unused = unwanted.whenComplete((_, _) -> decoded.cancel());
    return branch().run(decoded);
  }

  /** No other term can begin on this node while the sequencer is locked. */
  private BranchCommit lockSequencer() {
    BranchCommit locking = new BranchCommit(branch());
    commit = locking;
    boolean locked = false;
    while (!locked) {
      locked = locking.tryLock(ShardParticipant.POLL_MILLIS);
      begun().participant().requireProgress(begun().term());
    }
    return locking;
  }

  @Override
  public long commitAlone(long catalogVersion, LongConsumer newerCatalog) {
    CompletableFuture<Void> applied;
    long timestamp;
    try {
      BranchCommit locked = lockSequencer();
      long version = locked.settle();
      if (version != catalogVersion) {
        newerCatalog.accept(version);
      }
      locked.validate(CommitParty.NONE);
      timestamp = announce(0);
      applied = append(timestamp, null);
    } finally {
      unlock();
    }
    while (!QuorumWait.completes(applied, QuorumWait.LIMIT_MILLIS)) {
      try {
        begun().participant().requireProgress(begun().term());
      } catch (DatabaseException e) {
        throw ClusterCommit.inDoubt(e);
      }
    }
    QuorumWait.join(applied);
    release();
    return timestamp;
  }

  @Override
  public CommitProtocol.Vote lock(long intentId, boolean validate) {
    long catalogVersion = lockSequencer().settle();
    if (validate) {
      validate(CommitParty.NONE);
    }
    return new CommitProtocol.Vote(
        announce(intentId),
        catalogVersion,
        begun().participant().commits().ledger().decidedThrough());
  }

  private long announce(long intentId) {
    pending = begun().participant().announce(requireNonNull(commit), intentId);
    return pending.timestamp();
  }

  @Override
  public CommitParty party() {
    return requireNonNull(commit).party();
  }

  @Override
  public void validate(CommitParty others) {
    requireNonNull(commit).validate(others);
  }

  @Override
  public CompletableFuture<Void> log(Intent intent) {
    begun().participant().commits().completeWhenLogged(intent, logged);
    try {
      var unused =
          append(intent.timestamp(), intent.toRecord())
              .exceptionally(failure -> {
                logged.completeExceptionally(failure);
                return null;
              });
    } catch (RuntimeException e) {
      logged.completeExceptionally(e);
    } finally {
      unlock();
    }
    return logged;
  }

  @Override
  public Intent lockAndLog(CommitProtocol.Agreement others) {
    Intent intent = others.with(branch().shard(), lock(others.intent().id(), true)).intent();
    var unused = log(intent);
    return intent;
  }

  @Override
  public CompletableFuture<Void> logged() {
    return logged;
  }

  private CompletableFuture<Void> append(long timestamp, @Nullable LogRecord intent) {
    CompletableFuture<Void> settled = requireNonNull(pending).settled();
    BranchCommit.Appended flight = requireNonNull(commit).append(timestamp, intent);
    appended = flight;
    var unused = flight.settled().thenRun(() -> settled.complete(null));
    return flight.applied();
  }

  private void unlock() {
    if (pending != null && appended == null) {
      pending.settled().complete(null);
    }
    if (commit != null) {
      commit.unlock();
    }
  }

  @Override
  public void commit(Intent intent) {
    release();
    var unused = begun().participant().commits().decide(intent, true);
  }

  @Override
  public CompletableFuture<Void> applied() {
    return requireNonNull(appended).applied();
  }

  @Override
  public CompletableFuture<Void> end() {
    release();
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void release() {
    if (begun == null || released) {
      return;
    }
    released = true;
    unlock();
    if (appended == null) {
      branch().end();
    } else {
      var unused = appended.settled().thenRun(branch()::end);
    }
  }
}
