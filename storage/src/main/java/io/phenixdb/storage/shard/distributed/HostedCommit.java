package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.shard.replication.DistributedCommits;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.BranchCommit;
import io.phenixdb.storage.transaction.CommitParty;
import io.phenixdb.storage.transaction.CommitQueue;
import io.phenixdb.storage.transaction.LocalBranch;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The commit of a branch at its shard's leader. It gets its place in the log in one of two ways:
 *
 * <ul>
 *   <li>It takes a ticket in the {@link CommitQueue}. It is then validated and appended in its
 *       turn, by a thread of the queue, or else holds the turn while the coordinator validates.
 *   <li>It closes the queue and locks the sequencer. Catalog changes do that, and commits that find
 *       a queue closed for too long.
 * </ul>
 *
 * <p>Confined to the branch's thread, except for a turn that the queue runs.
 */
final class HostedCommit {
  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final ClusterNode node;
  private final ShardParticipant participant;
  private final long term;
  private final LocalBranch branch;
  private final BranchCommit steps;
  private final CommitQueue queue;

  /** Completes when the branch is in the log's queue, and fails if it never will be. */
  private final CompletableFuture<BranchCommit.Appended> appended = new CompletableFuture<>();

  private ShardParticipant.@Nullable Pending pending;
  private @Nullable CompletableFuture<Void> heldTurn;
  private boolean hasClosedQueue;

  HostedCommit(ClusterNode node, ShardParticipant participant, long term, LocalBranch branch) {
    this.node = node;
    this.participant = participant;
    this.term = term;
    this.branch = branch;
    this.steps = new BranchCommit(branch);
    this.queue = steps.queue();
    var _ = appended.whenComplete((_, _) -> steps.close());
  }

  // ---- Without other participants ----

  /** As {@link BranchService#commitAlone}. */
  long commitAlone(long catalogVersion, LongConsumer newerCatalog) {
    if (tryCommitAlone(catalogVersion) instanceof Long timestamp) {
      return timestamp;
    }
    try {
      long version = lockExclusively();
      if (version != catalogVersion) {
        newerCatalog.accept(version);
      }
      steps.validate(CommitParty.NONE);
      pending = participant.announce(steps, 0);
      append(pending.timestamp(), null);
    } finally {
      unlock();
    }
    return awaitApplied();
  }

  /** Commits through the queue; null if that is closed or the catalog has another version. */
  @Nullable Long tryCommitAlone(long catalogVersion) {
    CommitProtocol.Vote vote = propose(0);
    if (vote == null || vote.catalogVersion() != catalogVersion) {
      withdraw();
      return null;
    }
    Runnable turn = () -> runTurn(vote.timestamp(), null);
    if (queue.tryBegin(ticket())) {
      turn.run();
    } else {
      queue.place(ticket(), vote.timestamp(), turn);
    }
    return awaitApplied();
  }

  private long awaitApplied() {
    CompletableFuture<Void> applied = applied();
    while (!QuorumWait.completes(applied, QuorumWait.LIMIT_MILLIS)) {
      try {
        participant.requireProgress(term);
      } catch (DatabaseException e) {
        throw tryWithdraw() ? e : ClusterCommit.inDoubt(e);
      }
    }
    QuorumWait.join(applied);
    return requireNonNull(pending).timestamp();
  }

  // ---- Through the queue ----

  /** As {@link BranchService#takeRowsTurn}. */
  void takeRowsTurn() {
    participant.requireProgress(term);
    steps.takeTurn(true);
  }

  /** As {@link BranchService#logRows}. */
  void logRows() {
    participant.requireProgress(term);
    steps.logRowsEarly();
  }

  /** As {@link BranchService#propose}. */
  CommitProtocol.@Nullable Vote propose(long intentId) {
    participant.requireProgress(term);
    // The other shards of a commit may already hold their queues for it, so it must not wait.
    steps.takeTurn(intentId == 0);
    steps.logRowsEarly();
    pending = branch.changesCatalog() ? null : participant.enter(steps, intentId, node.threads());
    // The catalog cannot change while the queue has a ticket.
    return pending == null ? null : vote(participant.state().published().catalog().version());
  }

  private CommitProtocol.Vote vote(long catalogVersion) {
    return new CommitProtocol.Vote(
        requireNonNull(pending).timestamp(),
        catalogVersion,
        participant.commits().ledger().decidedThrough());
  }

  private CommitQueue.Ticket ticket() {
    return requireNonNull(requireNonNull(pending).ticket());
  }

  /** Gives back a ticket that is not placed. */
  void withdraw() {
    unlock();
    pending = null;
  }

  private void place(long timestamp, Runnable turn) {
    node.clock().observe(timestamp);
    queue.place(ticket(), timestamp, turn);
  }

  /** As {@link BranchService#reserveTurn}. */
  void reserveTurn(long timestamp) {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    heldTurn = turn;
    place(timestamp, () -> turn.complete(null));
  }

  /** As {@link BranchService#awaitTurn}. */
  void awaitTurn(boolean validate) {
    participant.await(requireNonNull(heldTurn), term);
    var _ = lockSequencer();
    if (validate) {
      steps.validate(CommitParty.NONE);
    }
  }

  private void runTurn(long timestamp, @Nullable LogRecord intent) {
    try {
      try {
        var _ = lockSequencer();
        steps.validate(CommitParty.NONE);
        append(timestamp, intent);
      } finally {
        unlock();
      }
    } catch (RuntimeException | Error e) {
      appended.completeExceptionally(e);
    }
  }

  // ---- With the sequencer's lock ----

  /** As {@link BranchService#lock}. */
  CommitProtocol.Vote lock(long intentId, boolean validate) {
    long catalogVersion = lockExclusively();
    if (validate) {
      steps.validate(CommitParty.NONE);
    }
    pending = participant.announce(steps, intentId);
    return vote(catalogVersion);
  }

  private long lockExclusively() {
    queue.close();
    hasClosedQueue = true;
    while (!queue.awaitEmpty(ShardParticipant.POLL_MILLIS)) {
      participant.requireProgress(term);
    }
    return lockSequencer();
  }

  /** Returns the catalog version. No other term can begin here while the sequencer is locked. */
  private long lockSequencer() {
    boolean locked = false;
    while (!locked) {
      locked = steps.tryLock(ShardParticipant.POLL_MILLIS);
      participant.requireProgress(term);
    }
    return steps.settle();
  }

  /** Whether the calling thread holds the sequencer's lock. */
  boolean isLocked() {
    return steps.isLocked();
  }

  /** The steps of a commit that holds the sequencer's lock. */
  BranchCommit steps() {
    return steps;
  }

  // ---- Logging and ending ----

  /** Appends the branch behind an intent: at once if it holds the lock, or else in its turn. */
  void log(Intent intent) {
    // The client may be answered before the locks are released, and must then wait for them too.
    branch
        .transaction()
        .setCaller(new NamedCaller("commit " + intent.id()), LockWait.SLEEPING, false);
    if (!isLocked()) {
      place(intent.timestamp(), () -> runTurn(intent.timestamp(), intent.toRecord()));
      return;
    }
    try {
      append(intent.timestamp(), intent.toRecord());
    } catch (RuntimeException e) {
      appended.completeExceptionally(e);
    } finally {
      unlock();
    }
  }

  private void append(long timestamp, @Nullable LogRecord intent) {
    CompletableFuture<Void> settled = requireNonNull(pending).settled();
    BranchCommit.Appended flight = steps.append(timestamp, intent);
    var unused = flight.settled().thenRun(() -> settled.complete(null));
    appended.complete(flight);
  }

  /** Completes when the branch is applied, and fails with the error for the client. */
  CompletableFuture<Void> applied() {
    return appended.thenCompose(BranchCommit.Appended::applied);
  }

  /** Whether its turn has ended with an error, and nothing was logged. */
  boolean wasRefused() {
    return appended.isCompletedExceptionally();
  }

  private BranchCommit.@Nullable Appended flight() {
    return appended.state() == CompletableFuture.State.SUCCESS ? appended.resultNow() : null;
  }

  /** Lets the next commit continue. */
  private void unlock() {
    steps.unlock();
    if (pending != null && pending.ticket() instanceof CommitQueue.Ticket ticket) {
      queue.leave(ticket);
    }
    if (hasClosedQueue) {
      hasClosedQueue = false;
      // Those who enter the queue rely on the catalog that is applied.
      boolean changesCatalog = pending != null && pending.changesCatalog();
      var unused = (changesCatalog ? settled() : DONE).thenRun(queue::reopen);
    }
    if (pending != null && flight() == null) {
      pending.settled().complete(null);
    }
  }

  /** Releases all that it holds, unless the queue has begun its turn; returns whether it has. */
  private boolean tryWithdraw() {
    boolean isQueued = pending != null && pending.ticket() != null && heldTurn == null;
    if (isQueued && !queue.tryWithdraw(ticket())) {
      return false;
    }
    unlock();
    return true;
  }

  private CompletableFuture<Void> settled() {
    if (flight() instanceof BranchCommit.Appended flight) {
      return flight.settled();
    }
    return pending == null ? DONE : pending.settled();
  }

  /** Aborts unless it is appended. The result completes when the branch may release its locks. */
  CompletableFuture<Void> end() {
    if (tryWithdraw()) {
      appended.completeExceptionally(DistributedCommits.aborted());
    }
    return settled();
  }
}
