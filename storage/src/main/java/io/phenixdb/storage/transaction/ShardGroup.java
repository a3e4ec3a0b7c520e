package io.phenixdb.storage.transaction;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.TimestampSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The engines of a database with shards, and the order of their commits. Thread-safe.
 *
 * <p>All commit timestamps come from the clock of shard 0, and each shard applies its commits in
 * their order. A snapshot is the newest timestamp that any shard has applied. Before a shard is
 * read, it must have applied its own commits up to that timestamp.
 */
public final class ShardGroup implements ShardDirectory {
  private final TransactionSystem home;
  private volatile List<Member> members;

  /** The number of sequence ceilings that recovery is known to keep. */
  private final AtomicLong safeCeilings = new AtomicLong();

  /** One shard. */
  static final class Member {
    final TransactionSystem system;

    /** The commits that have a timestamp, and are neither applied nor given up. */
    final ConcurrentNavigableMap<Long, CompletableFuture<Void>> pending =
        new ConcurrentSkipListMap<>();

    /** Completes when its last distributed commit is decided. Guarded by its sequencer's lock. */
    CompletableFuture<Void> decided = CompletableFuture.completedFuture(null);

    Member(TransactionSystem system) {
      this.system = system;
    }
  }

  /** A group that consists of shard 0. */
  public ShardGroup(TransactionSystem home) {
    this.home = home;
    this.members = List.of(new Member(home));
  }

  /** Adds the next shard, which shares its snapshot registry with shard 0. */
  public synchronized void add(TransactionSystem shard) {
    home.sequencer().timestamps().startAbove(shard.state().published().timestamp());
    members = Stream.concat(members.stream(), Stream.of(new Member(shard))).toList();
  }

  /** Removes the shards above a number, which no committed shard map names. */
  public synchronized void removeAbove(int shard) {
    members = List.copyOf(members.subList(0, shard + 1));
  }

  Member member(int shard) {
    List<Member> all = members;
    if (shard >= all.size()) {
      throw removed(shard);
    }
    return all.get(shard);
  }

  /** The error of a transaction that needs a group which the newest catalog lacks. */
  public static DatabaseException removed(int group) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "group " + group + " of the shards has been removed; run the transaction again");
  }

  @Override
  public TransactionSystem home() {
    return home;
  }

  @Override
  public ShardAccess access() {
    return new GroupAccess(this);
  }

  /** The newest timestamp that any shard has applied. */
  long newest() {
    long newest = 0;
    for (Member member : members) {
      newest = Math.max(newest, member.system.state().published().timestamp());
    }
    return newest;
  }

  /** A snapshot that has every acknowledged commit, and its catalog. Shard 0 is ready for it. */
  DatabaseState.Published snapshot() {
    long newest = newest();
    awaitApplied(0, newest);
    DatabaseState.Published published = home.state().published();
    return new DatabaseState.Published(
        Math.max(newest, published.timestamp()), published.catalog());
  }

  /** Waits until a shard has applied its part of every commit that is visible on any shard. */
  @Override
  public boolean servesNewest(int shard) {
    awaitApplied(shard, member(shard).pending.isEmpty() ? 0 : newest());
    return true;
  }

  @Override
  public void awaitHomeDecided() {
    Map.Entry<Long, CompletableFuture<Void>> last = member(0).pending.lastEntry();
    awaitApplied(0, last == null ? 0 : last.getKey());
  }

  /** Waits until a shard has applied all of its commits up to a timestamp. */
  public void awaitApplied(int shard, long timestamp) {
    Member member = member(shard);
    while (member.pending.floorEntry(timestamp)
        instanceof Map.Entry<Long, CompletableFuture<Void>> commit) {
      commit.getValue().join();
    }
    if (member.system.sequencer().unapplied() instanceof DatabaseException failure) {
      throw failure;
    }
  }

  /** Draws a timestamp for a commit on some shards. Each must be told of its {@link #resolve}. */
  synchronized long announce(List<LocalBranch> branches, long transactionId, boolean ownMoment) {
    long timestamp = home.sequencer().nextTimestamp(transactionId, ownMoment);
    for (Branch branch : branches) {
      member(branch.shard()).pending.put(timestamp, new CompletableFuture<>());
    }
    return timestamp;
  }

  /** Draws a timestamp for a commit that no snapshot has to wait for. */
  synchronized long nextTimestamp() {
    return home.sequencer().timestamps().next();
  }

  /** A shard has applied a commit, or never will. */
  void resolve(int shard, long timestamp) {
    CompletableFuture<Void> waiting = member(shard).pending.remove(timestamp);
    if (waiting != null) {
      waiting.complete(null);
    }
  }

  /**
   * The number of sequence ceilings that shard 0 has logged, or 0 if all of them are safe. A commit
   * may hold values below such a ceiling, so it must not survive a crash without it.
   */
  long unsafeCeilings() {
    long logged = home.state().loggedCeilings();
    return logged > safeCeilings.get() ? logged : 0;
  }

  void ceilingsAreSafe(long count) {
    safeCeilings.accumulateAndGet(count, Math::max);
  }

  /**
   * Runs an action while no shard has a commit in flight.
   *
   * @param action given a moment in milliseconds since 1970: all commits so far are at or before
   *     it, and all later ones will be after it
   */
  public <T> T quiesced(LongFunction<T> action) {
    return quiesced(members, () -> action.apply(endMillisecond()));
  }

  private static <T> T quiesced(List<Member> shards, Supplier<T> action) {
    return shards.isEmpty()
        ? action.get()
        : shards
            .getFirst()
            .system
            .sequencer()
            .quiesced(() -> quiesced(shards.subList(1, shards.size()), action));
  }

  private synchronized long endMillisecond() {
    TimestampSource timestamps = home.sequencer().timestamps();
    long millis = CommitTimestamp.millis(timestamps.next());
    timestamps.startAbove(CommitTimestamp.ofMicros((millis + 1) * 1_000));
    return millis;
  }
}
