package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import io.phenixdb.storage.shard.replication.DistributedCommits;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.table.state.QuorumWait;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Decides commits across shards without their coordinator, by asking the participants' leaders. An
 * intent that all have logged is committed. One that a participant will never log is aborted.
 * Thread-safe.
 */
final class IntentRecovery {
  /** The interval of {@link #sweep} while a replica has an undecided intent. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The same while a new leader accepts no transactions because of one. */
  private static final Duration ELECTED_PAUSE = Duration.ofMillis(15);

  private static final String TASK = "shard-recovery";

  private static final Duration IDLE_PAUSE = Duration.ofMillis(500);

  /** How long a coordinator is left to finish by itself. */
  private static final long GRACE_MILLIS = 200;

  private final ClusterNode node;
  private final Map<Integer, Watch> watches = new ConcurrentHashMap<>();
  private volatile @Nullable Scheduler scheduler;

  /** What the participants say together; a later constant overrides an earlier one. */
  private enum Finding {
    COMMITTED,
    PENDING,
    UNREACHABLE,
    FORGOTTEN,
    ABORTED;

    boolean isOpen() {
      return this == PENDING || this == UNREACHABLE;
    }
  }

  /** The oldest undecided intent of a shard. */
  private record Watch(long intentId, long sinceNanos, AtomicBoolean busy) {
    long ageMillis() {
      return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos);
    }
  }

  IntentRecovery(ClusterNode node) {
    this.node = node;
  }

  void start(Scheduler background) {
    background.schedule(TASK, PAUSE, _ -> sweep());
    scheduler = background;
  }

  /** Looks at the intents now, because a replica was elected. */
  void hurry() {
    if (scheduler instanceof Scheduler background) {
      background.hurry(TASK);
    }
  }

  /**
   * Starts to decide the overdue intents of the shards that this node leads, and returns the pause.
   */
  private Duration sweep() {
    boolean delaysLeader = false;
    Duration pause = IDLE_PAUSE;
    for (ShardParticipant participant : node.participants()) {
      List<Intent> undecided = participant.commits().ledger().undecided();
      pause = undecided.isEmpty() ? pause : PAUSE;
      if (undecided.isEmpty() || !participant.commits().isElected()) {
        participant.commits().setStalled(false);
        watches.remove(participant.shard());
        continue;
      }
      Watch watch = watch(participant, undecided.getFirst());
      delaysLeader |= !participant.leads() && watch.ageMillis() < Peers.BRIEF_MILLIS;
      if ((watch.ageMillis() >= GRACE_MILLIS || !participant.leads())
          && watch.busy().compareAndSet(false, true)) {
        node.threads().execute(() -> decide(participant, undecided, watch));
      }
    }
    return delaysLeader ? ELECTED_PAUSE : pause;
  }

  /** Makes one attempt to decide a logged intent whose coordinator has given up. */
  void decideNow(ShardParticipant participant, Intent intent) {
    var _ = decide(participant, intent);
  }

  private Watch watch(ShardParticipant participant, Intent oldest) {
    if (watches.get(participant.shard()) instanceof Watch known
        && known.intentId() == oldest.id()) {
      return known;
    }
    participant.commits().setStalled(false);
    Watch fresh = new Watch(oldest.id(), System.nanoTime(), new AtomicBoolean());
    watches.put(participant.shard(), fresh);
    return fresh;
  }

  private void decide(ShardParticipant participant, List<Intent> undecided, Watch watch) {
    try {
      for (Intent intent : undecided) {
        Finding finding = decide(participant, intent);
        if (intent.id() == watch.intentId()) {
          participant
              .commits()
              .setStalled(
                  finding == Finding.UNREACHABLE && watch.ageMillis() >= QuorumWait.LIMIT_MILLIS);
        }
        if (finding.isOpen()) {
          return;
        }
      }
    } finally {
      watch.busy().set(false);
    }
  }

  /** A commit is retained until this shard has logged its decision, so FORGOTTEN means aborted. */
  private Finding decide(ShardParticipant participant, Intent intent) {
    Finding finding = inquire(intent);
    if (!finding.isOpen()) {
      var unused = participant.commits().decide(intent, finding == Finding.COMMITTED);
    }
    return finding;
  }

  /**
   * Finds the outcome for a coordinator that has lost a participant while they were logging.
   *
   * @throws DatabaseException 08007 if it stays unknown; any other if nothing was committed
   */
  void requireCommitted(Intent intent, DatabaseException failure) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(QuorumWait.LIMIT_MILLIS);
    while (System.nanoTime() - end < 0 && !node.rpc().isClosed()) {
      switch (inquire(intent)) {
        case COMMITTED -> {
          return;
        }
        case ABORTED ->
            throw failure.state() == SqlState.TRANSACTION_RESOLUTION_UNKNOWN
                ? DistributedCommits.aborted()
                : failure;
        case FORGOTTEN -> throw ClusterCommit.inDoubt(failure);
        case PENDING, UNREACHABLE -> LockSupport.parkNanos(PAUSE.toNanos());
      }
    }
    throw ClusterCommit.inDoubt(failure);
  }

  private Finding inquire(Intent intent) {
    return Collections.max(
        node.peers()
            .inParallel(
                List.copyOf(intent.participants().keySet()), shard -> inquire(shard, intent)));
  }

  private Finding inquire(int shard, Intent intent) {
    try {
      return switch (node.peers().askLeader(shard, leader -> leader.inquire(shard, intent))) {
        case null -> Finding.PENDING;
        case LOGGED -> Finding.COMMITTED;
        case ABSENT -> Finding.ABORTED;
        case FORGOTTEN -> Finding.FORGOTTEN;
      };
    } catch (DatabaseException e) {
      return Finding.UNREACHABLE;
    }
  }
}
