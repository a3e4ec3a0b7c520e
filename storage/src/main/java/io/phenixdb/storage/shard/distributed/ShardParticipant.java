package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.CommitLedger;
import io.phenixdb.storage.shard.replication.DistributedCommits;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.HybridClock;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.BranchCommit;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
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

  static final long POLL_MILLIS = 100;

  private final int shard;
  private final LocalReplica replica;
  private final HybridClock clock;

  /** By the least timestamp that they can get. */
  private final ConcurrentNavigableMap<Long, Pending> pending = new ConcurrentSkipListMap<>();

  private final AtomicLong completeThrough = new AtomicLong();
  private volatile long readyTerm;
  private volatile boolean stalled;
  private CompletableFuture<?> ceilingRequest = CompletableFuture.completedFuture(null);

  /**
   * A commit that has locked the sequencer, and is neither applied nor given up.
   *
   * @param intentId 0 if no other shard takes part
   */
  record Pending(
      long timestamp, long intentId, boolean changesCatalog, CompletableFuture<Void> settled) {}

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

  void requireTerm(long term) {
    if (!leads() || commits().leadingTerm() != term || system().isBroken()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "the leader of shard " + shard + " has changed; run the transaction again");
    }
  }

  /** Says whether a commit has long been in doubt, because another participant is unavailable. */
  void setStalled(boolean value) {
    stalled = value;
  }

  /** Raises an error if waiting for this shard's commits is in vain. */
  void requireProgress(long term) {
    requireTerm(term);
    if (stalled) {
      throw QuorumWait.unavailable("the other participants of a commit on shard " + shard);
    }
  }

  private void await(CompletableFuture<?> future, long term) {
    while (!QuorumWait.completes(future, POLL_MILLIS)) {
      requireProgress(term);
      RemoteWait.check();
    }
  }

  /**
   * Proposes a timestamp for a commit that has locked the sequencer. The caller settles the result.
   */
  synchronized Pending announce(BranchCommit commit, long intentId) {
    Pending announced =
        new Pending(
            commit.timestampAbove(clock.now()),
            intentId,
            commit.changesCatalog(),
            new CompletableFuture<>());
    clock.observe(announced.timestamp());
    pending.put(announced.timestamp(), announced);
    var unused = announced.settled().thenRun(() -> pending.remove(announced.timestamp()));
    return announced;
  }

  /** Later commits are announced above the snapshot. */
  private synchronized List<Pending> pendingIn(long snapshot) {
    clock.observe(snapshot);
    return pending.isEmpty() ? List.of() : List.copyOf(pending.headMap(snapshot, true).values());
  }

  /** Waits until this leader has applied every commit that a snapshot will ever contain. */
  void awaitSnapshot(long snapshot, long term) {
    List<Pending> earlier = pendingIn(snapshot);
    awaitCeiling(snapshot, term);
    earlier.forEach(commit -> await(commit.settled(), term));
    requireTerm(term);
    markComplete(snapshot);
  }

  /** Waits until no later leader can commit at or below a timestamp. */
  void awaitCeiling(long timestamp, long term) {
    while (!isUnderCeiling(timestamp)) {
      requireTerm(term);
      await(renewCeiling(), term);
    }
    requireTerm(term);
  }

  /** The ceiling is the leader's lease. Using it renews it before it expires. */
  private boolean isUnderCeiling(long timestamp) {
    long left = commits().ledger().ceiling() - timestamp;
    if (left < HybridClock.span(CEILING_MILLIS / 2)) {
      var unused = renewCeiling();
    }
    return left >= 0;
  }

  private synchronized CompletableFuture<?> renewCeiling() {
    if (ceilingRequest.isDone()) {
      ceilingRequest = commits().raiseCeiling(clock.now() + HybridClock.span(CEILING_MILLIS));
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
   * leader may have made.
   */
  boolean servesNewest() {
    long term = commits().leadingTerm();
    return leads()
        && isUnderCeiling(clock.now())
        && commits().leadingTerm() == term
        && pending.values().stream().allMatch(commit -> commit.intentId() == 0);
  }

  /**
   * Whether the log has an intent; null while that is open. An answer is final: all participants
   * are locked before the first one logs, so an intent that is not pending here cannot come later.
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
    QuorumWait.await(commits().barrier(), "a quorum of shard " + shard);
    clock.observe(state().published().timestamp());
  }
}
