package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNullElse;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.shard.replication.DistributedCommits;
import io.phenixdb.storage.table.LiveSnapshots;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.DatabaseState.Published;
import io.phenixdb.storage.table.state.HybridClock;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots that this node's transactions take from its clock, and their catalogs. Thread-safe.
 *
 * <p>A node's copy of the catalog lags behind. Shard 0's leader therefore leases the current
 * version for a short time, and changes the catalog only after all leases have expired. Leases only
 * avoid retries: every branch compares the version with its own, so work continues while shard 0
 * has no leader.
 */
final class ClusterSnapshots {
  private static final long LEASE_MILLIS = 100;

  /** How long shard 0 is not asked again after it has failed to answer. */
  private static final long BACKOFF_MILLIS = 500;

  /** The interval of {@link #refreshShared}. */
  static final long REFRESH_MILLIS = 1_000;

  private final ClusterNode node;
  private final AtomicLong lastCommit = new AtomicLong();
  private volatile @Nullable Timed<Lease> held;
  private volatile long retryAtNanos = System.nanoTime();

  // Guarded by this object.
  private @Nullable Timed<Published> shared;
  private @Nullable Timed<Published> replaced;

  /** For how many milliseconds after its read the most tolerant reader shares a snapshot. */
  private Timed<Long> allowance = new Timed<>(0L, System.nanoTime());

  private long leasedUntil;
  private int catalogChanges;

  /** The catalog has a version in all snapshots from {@code timestamp} to {@code until}. */
  record Lease(long timestamp, long until, long catalogVersion) {}

  private record Timed<T>(T value, long nanos) {
    boolean isYoungerThan(long millis) {
      return System.nanoTime() - nanos < TimeUnit.MILLISECONDS.toNanos(millis);
    }
  }

  ClusterSnapshots(ClusterNode node) {
    this.node = node;
  }

  /**
   * A snapshot with every commit of this node, which may lack others' of the last {@code
   * staleMillis}.
   */
  Published take(long staleMillis) {
    if (staleMillis == 0) {
      return take();
    }
    // The other half of the allowance is for the exchange of clocks.
    if (shared(staleMillis / 2) instanceof Published recent
        && recent.timestamp() >= lastCommit.get()
        && recent.catalog().version() == node.catalog().version()) {
      return recent;
    }
    long nanos = System.nanoTime();
    Published fresh = take();
    share(new Timed<>(fresh, nanos));
    return fresh;
  }

  private synchronized void share(Timed<Published> snapshot) {
    if (shared == null || shared.value().timestamp() <= snapshot.value().timestamp()) {
      replaced = shared;
      shared = snapshot;
    }
  }

  private synchronized @Nullable Published shared(long millis) {
    long now = System.nanoTime();
    if (millis >= allowance.value() - TimeUnit.NANOSECONDS.toMillis(now - allowance.nanos())) {
      allowance = new Timed<>(millis, now);
    }
    if (shared == null || !shared.isYoungerThan(millis)) {
      return null;
    }
    return shared.value();
  }

  private synchronized boolean hasStaleReaders() {
    return allowance.isYoungerThan(allowance.value());
  }

  /**
   * Replaces the snapshot of stale reads with a new one that the leaders have confirmed. Without a
   * quorum the old one stays, and serves for as long as a reader tolerates its age.
   */
  void refreshShared() {
    if (!hasStaleReaders()) {
      return;
    }
    long nanos = System.nanoTime();
    try {
      Published fresh = take();
      node.participants()
          .forEach(replica -> node.followerReads().prepare(replica, fresh.timestamp()));
      share(new Timed<>(fresh, nanos));
    } catch (DatabaseException unavailable) {
      // The next call tries again.
    }
  }

  private Published take() {
    DatabaseState home = node.home().state();
    Published known = home.published();
    node.clock().observe(known.timestamp());
    long now = node.clock().now();
    if (held instanceof Timed<Lease> lease
        && lease.isYoungerThan(LEASE_MILLIS)
        && now <= lease.value().until()
        && lease.value().catalogVersion() == known.catalog().version()) {
      return new Published(now, known.catalog());
    }
    if (renewLease() instanceof Lease fresh) {
      node.awaitCatalog(fresh.catalogVersion());
      now = fresh.timestamp();
    }
    return new Published(now, requireNonNullElse(home.catalogAt(now), known.catalog()));
  }

  private @Nullable Lease renewLease() {
    long nanos = System.nanoTime();
    try {
      if (node.first().leads()) {
        return grant(false);
      } else if (nanos - retryAtNanos >= 0) {
        Lease lease = node.peers().askLeader(0, PeerService::lease);
        held = new Timed<>(lease, nanos);
        return lease;
      }
    } catch (DatabaseException e) {
      retryAtNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BACKOFF_MILLIS);
    }
    return null;
  }

  /** Grants a lease as shard 0's leader; without {@code lasting}, for one snapshot alone. */
  Lease grant(boolean lasting) {
    ShardParticipant home = node.first();
    long term = home.term();
    long now;
    long until;
    synchronized (this) {
      now = node.clock().now();
      until = lasting && catalogChanges == 0 ? now + HybridClock.span(LEASE_MILLIS) : now;
      leasedUntil = Math.max(leasedUntil, until);
    }
    home.awaitCatalog(now, term);
    return new Lease(
        now, until, requireNonNullElse(home.state().catalogAt(now), node.catalog()).version());
  }

  /** Commits a catalog change after all leases, and lets the other nodes catch up with it. */
  long changingCatalog(LongSupplier commit) {
    long until;
    synchronized (this) {
      catalogChanges++;
      until = leasedUntil;
    }
    try {
      node.clock().waitOut(until, LEASE_MILLIS);
      long timestamp = commit.getAsLong();
      // Followers learn that the decision is committed from the entry after it.
      DistributedCommits log = node.first().commits();
      var unused = log.barrier().thenCompose(_ -> log.barrier());
      QuorumWait.patiently(
          millis -> ClusterNode.poll(() -> node.first().isComplete(timestamp), millis),
          node.first().commits()::isApplying);
      long version = node.catalog().version();
      node.peers().askAll(peer -> peer.awaitCatalog(version));
      return timestamp;
    } finally {
      synchronized (this) {
        catalogChanges--;
      }
    }
  }

  /** Notes a commit that this node has coordinated. */
  void committed(long timestamp) {
    lastCommit.accumulateAndGet(timestamp, Math::max);
  }

  /** The snapshots that this node uses, or may still hand out. */
  synchronized LiveSnapshots live() {
    if (shared != null
        && !shared.isYoungerThan(REFRESH_MILLIS + (hasStaleReaders() ? allowance.value() : 0))) {
      shared = null;
      replaced = null;
    }
    // A transaction pins a shared snapshot just after it has got it.
    Timed<Published> inUse = replaced != null ? replaced : shared;
    long bound = inUse != null ? inUse.value().timestamp() : node.clock().now();
    return node.home().state().snapshots().pinned(bound);
  }
}
