package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.shard.replication.CommitLedger;
import io.phenixdb.storage.shard.replication.DistributedCommits;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.HybridClock;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.BranchCommit;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.CommitQueue;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One replica of a shard in the transactions of a cluster. Thread-safe.
 *
 * <p>A leader serves a snapshot when three conditions hold, so that no commit can appear in it
 * later. Its clock is above the snapshot. Its log has a ceiling at or above the snapshot, which
 * binds later leaders. No commit that may get a timestamp in the snapshot is pending.
 */
final class ShardParticipant {
  /** How far ahead ceilings are logged, and so how long a new leader waits at most. */
  private static final long CEILING_MILLIS = 300;

  /** For so long after a renewal has begun, key probes wait for it. */
  private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  static final long POLL_MILLIS = 100;

  private final int shard;
  private final LocalReplica replica;
  private final HybridClock clock;

  /** By the least timestamp that they can get. */
  private final ConcurrentNavigableMap<Long, Pending> pending = new ConcurrentSkipListMap<>();

  private final OpenBranches branches = new OpenBranches();
  private final AtomicLong completeThrough = new AtomicLong();
  private volatile long readyTerm;

  private CompletableFuture<?> ceilingRequest = CompletableFuture.completedFuture(null);
  private volatile long renewalDueNanos;

  /**
   * A commit that has proposed a timestamp, and is neither applied nor given up.
   *
   * @param intentId 0 if no other shard takes part
   * @param ticket null if it has locked the sequencer instead
   */
  record Pending(
      long timestamp,
      long intentId,
      boolean changesCatalog,
      boolean receivesRows,
      CommitQueue.@Nullable Ticket ticket,
      CompletableFuture<Void> settled) {}

  /** The snapshots that a leader serves in one term. */
  record Snapshots(ShardParticipant participant, long term) implements LocalBranch.SnapshotSource {
    @Override
    public CatalogVersion await(BranchOperations.Snapshot snapshot) {
      participant.awaitSnapshot(snapshot.timestamp(), term);
      return participant.catalogOf(snapshot);
    }

    @Override
    public long newestComplete(BranchOperations.Snapshot snapshot) {
      return participant.newestComplete(snapshot.timestamp(), term);
    }
  }

  ShardParticipant(int shard, LocalReplica replica, HybridClock clock) {
    this.shard = shard;
    this.replica = replica;
    this.clock = clock;
  }

  int shard() {
    return shard;
  }

  TransactionSystem system() {
    return replica.system();
  }

  DatabaseState state() {
    return system().state();
  }

  OpenBranches branches() {
    return branches;
  }

  DistributedCommits commits() {
    return replica.commits();
  }

  boolean leads() {
    return commits().leadingTerm() != 0 && (shard > 0 || system().isCoordinated());
  }

  /** The term in which it leads; 40001 if it does not. */
  long term() {
    long term = commits().leadingTerm();
    requireTerm(term);
    if (term != readyTerm) {
      clock.waitOut(commits().ledger().ceiling(), CEILING_MILLIS);
      clock.observe(state().published().timestamp());
      readyTerm = term;
    }
    return term;
  }

  /** Those of the current term; 40001 unless it leads. */
  Snapshots snapshots() {
    return new Snapshots(this, term());
  }

  void requireTerm(long term) {
    if (!leads() || commits().leadingTerm() != term || system().isBroken()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "the leader of shard " + shard + " has changed; run the transaction again");
    }
  }

  /** Raises an error if waiting for this shard's commits cannot succeed. */
  void requireProgress(long term) {
    requireTerm(term);
    if (commits().isStalled()) {
      throw QuorumWait.unavailable("the other participants of a commit on shard " + shard);
    }
  }

  /** Waits for a future for as long as this shard makes progress in a term. */
  void await(CompletableFuture<?> future, long term) {
    while (!QuorumWait.completes(future, POLL_MILLIS)) {
      requireProgress(term);
      RemoteWait.check();
    }
  }

  /**
   * Proposes a timestamp for a commit that has locked the sequencer. The caller settles the result.
   */
  synchronized Pending announce(BranchCommit commit, long intentId) {
    long timestamp = commit.timestampAbove(clock.now());
    clock.observe(timestamp);
    return register(commit, intentId, timestamp, null);
  }

  /** Enters a commit into the queue; null while that is closed. The caller settles the result. */
  synchronized @Nullable Pending enter(BranchCommit commit, long intentId, Executor threads) {
    return commit.queue().tryEnter(() -> propose(commit), threads)
            instanceof CommitQueue.Ticket ticket
        ? register(commit, intentId, ticket.timestamp(), ticket)
        : null;
  }

  /**
   * A microsecond has more timestamps than there can be shards, so no two shards propose the same.
   */
  private long propose(BranchCommit commit) {
    long micros = CommitTimestamp.micros(Math.max(clock.now(), commit.floor()));
    long timestamp = CommitTimestamp.ofMicros(micros + 1) + shard;
    clock.observe(timestamp);
    return timestamp;
  }

  private Pending register(
      BranchCommit commit, long intentId, long timestamp, CommitQueue.@Nullable Ticket ticket) {
    CompletableFuture<Void> settled = new CompletableFuture<>();
    Pending announced =
        new Pending(
            timestamp,
            intentId,
            commit.changesCatalog(),
            commit.hasReceivedRows(),
            ticket,
            settled);
    pending.put(timestamp, announced);
    var unused = settled.thenRun(() -> pending.remove(timestamp));
    return announced;
  }

  /** Later commits are announced above the snapshot. */
  private synchronized List<Pending> pendingIn(long snapshot) {
    clock.observe(snapshot);
    return pending.isEmpty() ? List.of() : List.copyOf(pending.headMap(snapshot, true).values());
  }

  /** Waits until this leader has applied every commit that a snapshot will ever contain. */
  void awaitSnapshot(long snapshot, long term) {
    List<Pending> earlier = isComplete(snapshot) ? List.of() : pendingIn(snapshot);
    awaitCeiling(snapshot, term);
    earlier.forEach(commit -> await(commit.settled(), term));
    requireTerm(term);
    markComplete(snapshot);
  }

  /** As {@link LocalBranch.SnapshotSource#newestComplete}. */
  long newestComplete(long snapshot, long term) {
    awaitCeiling(snapshot, term);
    long complete = snapshot;
    for (Pending commit : pendingIn(snapshot)) {
      if (commit.changesCatalog()) {
        return snapshot;
      }
      complete = Math.min(complete, commit.timestamp() - 1);
    }
    return Math.min(snapshot, Math.max(complete, state().published().timestamp()));
  }

  /** Waits until no later leader can commit at or below a timestamp. */
  void awaitCeiling(long timestamp, long term) {
    while (!isUnderCeiling(timestamp)) {
      requireTerm(term);
      await(renewCeiling(true), term);
    }
    requireTerm(term);
  }

  /** The ceiling is the leader's lease. Using it renews it before it expires. */
  private boolean isUnderCeiling(long timestamp) {
    long left = commits().ledger().ceiling() - timestamp;
    if (left < HybridClock.span(CEILING_MILLIS / 2)) {
      var unused = renewCeiling(left < 0);
    }
    return left >= 0;
  }

  private synchronized CompletableFuture<?> renewCeiling(boolean isUrgent) {
    if (ceilingRequest.isDone()) {
      renewalDueNanos = System.nanoTime() + RENEWAL_NANOS;
      ceilingRequest =
          commits().raiseCeiling(clock.now() + HybridClock.span(CEILING_MILLIS), isUrgent);
    }
    return ceilingRequest;
  }

  /** Waits for the catalog changes in a snapshot alone. */
  void awaitCatalog(long snapshot, long term) {
    pendingIn(snapshot).stream()
        .filter(Pending::changesCatalog)
        .forEach(commit -> await(commit.settled(), term));
  }

  /** Notes that this replica has applied all commits of a snapshot. */
  void markComplete(long snapshot) {
    completeThrough.accumulateAndGet(snapshot, Math::max);
  }

  /**
   * Whether this replica can serve a snapshot without its leader. Commits are applied in timestamp
   * order.
   */
  boolean isComplete(long snapshot) {
    return Math.max(completeThrough.get(), state().published().timestamp()) >= snapshot;
  }

  /**
   * The catalog of a snapshot that is pinned and complete; 40001 if the snapshot cannot be read.
   */
  CatalogVersion catalogOf(BranchOperations.Snapshot snapshot) {
    CatalogVersion catalog = state().catalogAt(snapshot.timestamp());
    if (catalog == null) {
      throw LocalBranch.tooOld(shard);
    }
    if (catalog.version() != snapshot.catalogVersion()) {
      throw catalogChanged();
    }
    system().countBranchRead();
    return catalog;
  }

  static DatabaseException catalogChanged() {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "a concurrent transaction has changed the catalog; run the transaction again");
  }

  /**
   * Whether its newest state has every commit that is visible on another shard, or that a later
   * leader may have made. It waits briefly for the commits across shards that are pending.
   */
  boolean servesNewest() {
    long term = commits().leadingTerm();
    if (!holdsLease()) {
      return false;
    }
    for (Pending commit : pending.isEmpty() ? List.<Pending>of() : pendingIn(clock.now())) {
      if (commit.intentId() != 0 && !QuorumWait.completes(commit.settled(), POLL_MILLIS)) {
        return false;
      }
    }
    return commits().leadingTerm() == term;
  }

  /** Whether it leads, and no later leader can have committed anything yet. */
  boolean holdsLease() {
    long term = commits().leadingTerm();
    return leads() && isUnderCeiling(clock.now()) && commits().leadingTerm() == term;
  }

  /** As {@link #holdsLease}, but it waits briefly for the renewal of a lease that has expired. */
  boolean awaitLease() {
    if (holdsLease()) {
      return true;
    }
    if (!leads()) {
      return false;
    }
    CompletableFuture<?> renewal = renewCeiling(true);
    long millis = TimeUnit.NANOSECONDS.toMillis(renewalDueNanos - System.nanoTime());
    return millis > 0 && QuorumWait.completes(renewal, millis) && holdsLease();
  }

  /** Whether a pending commit brings rows that another shard may have removed already. */
  boolean isReceivingRows() {
    for (Pending commit : pending.values()) {
      if (commit.receivesRows()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the log has an intent; null while that is open. An answer is final: all participants
   * have voted before the first one logs, so an intent that is not pending here cannot come later.
   */
  CommitLedger.@Nullable Presence inquire(Intent intent) {
    CommitLedger ledger = commits().ledger();
    if (ledger.presence(intent) != CommitLedger.Presence.LOGGED) {
      if (pending.values().stream().anyMatch(commit -> commit.intentId() == intent.id())) {
        return null;
      }
      confirmLeadership();
    }
    return ledger.presence(intent);
  }

  /** Has a quorum confirm that this replica leads, and raises the clock above its commits. */
  void confirmLeadership() {
    QuorumWait.await(commits().barrier(), commits()::isElected, "a quorum of shard " + shard);
    clock.observe(state().published().timestamp());
  }
}
