package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.BranchWrite;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.ConstraintRows;
import io.phenixdb.storage.transaction.LocalBranch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A branch on a replica of this node, for a coordinator on any node. Confined to one thread at a
 * time.
 */
final class HostedBranch implements BranchService, Conversation.Owned {
  private final ClusterNode node;
  private final CompletableFuture<Void> logged = new CompletableFuture<>();
  private final AtomicBoolean ended = new AtomicBoolean();
  private @Nullable Begun begun;
  private @Nullable HostedCommit commit;

  /** The intent that it logs, until the coordinator says that it is committed. */
  private @Nullable Intent undecided;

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
    conversation.keepThreadWhile(() -> hosted.commit != null && hosted.commit.isLocked());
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
    return begin(shard, start, rows, wait, false);
  }

  @Override
  public void beginForWrite(
      int shard, BranchOperations.Start start, ConstraintRows rows, LockWait wait, boolean mayLag) {
    try {
      var _ = begin(shard, start, rows, wait, mayLag);
    } catch (DatabaseException e) {
      // The write says that the branch has not begun, and an ordinary begin raises the error.
    }
  }

  /** As the other {@code begin}, with the argument of {@link #beginForWrite}. */
  boolean begin(
      int shard, BranchOperations.Start start, ConstraintRows rows, LockWait wait, boolean mayLag) {
    ShardParticipant participant = node.participant(shard);
    if (participant == null || !participant.leads() || !participant.branches().tryAdd(this)) {
      return false;
    }
    try {
      ShardParticipant.Snapshots snapshots = participant.snapshots();
      LocalBranch branch =
          new LocalBranch(
              shard,
              participant.system(),
              mayLag ? start.at(snapshots.newestComplete(start.snapshot())) : start,
              snapshots);
      branch.setScope(node.coordinator().scope(branch, rows));
      begun = new Begun(participant, snapshots.term(), branch, wait);
      return true;
    } catch (DatabaseException e) {
      if (participant.leads()) {
        throw e;
      }
      return false;
    } finally {
      if (begun == null) {
        participant.branches().remove(this);
      }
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
    if (begun != null) {
      transaction().setCaller(new NamedCaller(caller), new Wait(), ofOneStatement);
    }
  }

  @Override
  public BatchCursor run(byte[] task, CompletableFuture<Void> unwanted) {
    return branch().run(decode(task, unwanted));
  }

  private ShardTask decode(byte[] task, CompletableFuture<Void> unwanted) {
    return node.decode(task, branch().catalog(), unwanted);
  }

  @Override
  public BranchWrite.@Nullable Result insert(
      BranchWrite.Insert insert, BranchWrite.Options options) {
    return begun == null ? null : write(insert, options);
  }

  @Override
  public BranchWrite.@Nullable Result modify(
      byte[] task, CompletableFuture<Void> unwanted, BranchWrite.Options options) {
    return begun == null ? null : write(new BranchWrite.Task(decode(task, unwanted)), options);
  }

  /** The coordinator commits a write whose constraints may need other shards. */
  private BranchWrite.Result write(BranchWrite write, BranchWrite.Options options) {
    BranchWrite.Result result = branch().write(write, options);
    Long commitsUnder = options.commitsUnder();
    Branch.Status status = branch().status();
    if (commitsUnder == null
        || result.output().isEmpty()
        || !status.writes()
        || status.constrained()) {
      return result;
    }
    return tryCommit(commitsUnder) instanceof Long timestamp
        ? new BranchWrite.Result(result.output(), timestamp)
        : result;
  }

  /** Null if the branch stays as it is, for an ordinary commit that also reports any conflict. */
  private @Nullable Long tryCommit(long catalogVersion) {
    HostedCommit attempt = commit();
    try {
      if (attempt.tryCommitAlone(catalogVersion) instanceof Long timestamp) {
        release();
        return timestamp;
      }
    } catch (DatabaseException e) {
      if (!attempt.wasRefused()) {
        release();
        throw e;
      }
    }
    attempt.steps().close();
    commit = null;
    return null;
  }

  private HostedCommit commit() {
    if (commit == null) {
      commit = new HostedCommit(node, begun().participant(), begun().term(), branch());
    }
    return commit;
  }

  @Override
  public long commitAlone(long catalogVersion, LongConsumer newerCatalog) {
    long timestamp = commit().commitAlone(catalogVersion, newerCatalog);
    release();
    return timestamp;
  }

  @Override
  public void takeRowsTurn() {
    commit().takeRowsTurn();
  }

  @Override
  public void logRows() {
    commit().logRows();
  }

  @Override
  public CommitProtocol.@Nullable Vote propose(long intentId) {
    return commit().propose(intentId);
  }

  @Override
  public @Nullable Intent proposeAndLog(CommitProtocol.Agreement others) {
    return propose(others.intent().id()) instanceof CommitProtocol.Vote vote
        ? logAsLast(others, vote)
        : null;
  }

  @Override
  public void withdraw() {
    commit().withdraw();
  }

  @Override
  public void reserveTurn(long timestamp) {
    commit().reserveTurn(timestamp);
  }

  @Override
  public void awaitTurn(boolean validate) {
    commit().awaitTurn(validate);
  }

  @Override
  public CommitProtocol.Vote lock(long intentId, boolean validate) {
    return commit().lock(intentId, validate);
  }

  @Override
  public CommitParty party() {
    return commit().steps().party();
  }

  @Override
  public void validate(CommitParty others) {
    commit().steps().validate(others);
  }

  @Override
  public CompletableFuture<Void> log(Intent intent) {
    undecided = intent;
    begun().participant().commits().completeWhenLogged(intent, logged);
    var unused =
        applied()
            .exceptionally(failure -> {
              logged.completeExceptionally(failure);
              return null;
            });
    // If the participants decide without the coordinator, the locks need not wait for it either.
    unused = applied().thenRun(this::endBranch);
    commit().log(intent);
    return logged;
  }

  @Override
  public Intent lockAndLog(CommitProtocol.Agreement others) {
    return logAsLast(others, lock(others.intent().id(), true));
  }

  private Intent logAsLast(CommitProtocol.Agreement others, CommitProtocol.Vote vote) {
    Intent intent = others.with(branch().shard(), vote).intent();
    var unused = log(intent);
    return intent;
  }

  @Override
  public CompletableFuture<Void> logged() {
    return logged;
  }

  @Override
  public void commit(Intent intent) {
    undecided = null;
    release();
    var unused = begun().participant().commits().decide(intent, true);
  }

  @Override
  public CompletableFuture<Void> applied() {
    return commit().applied();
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
    if (commit == null) {
      endBranch();
      return;
    }
    var unused = commit.end().thenRun(this::endBranch);
    if (undecided instanceof Intent intent) {
      // Later commits of the shard wait for the decision.
      ShardParticipant participant = begun.participant();
      unused =
          logged.thenRunAsync(() -> node.recovery().decideNow(participant, intent), node.threads());
    }
  }

  @Override
  public boolean isReleased() {
    return released;
  }

  /** Releases its locks and its snapshot. Any thread may do that once the commit is settled. */
  private void endBranch() {
    if (!ended.getAndSet(true)) {
      branch().end();
      begun().participant().branches().remove(this);
    }
  }
}
