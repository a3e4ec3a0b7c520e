package io.phenixdb.torture.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.ShardState;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.shard.replication.ApplyQueue;
import io.phenixdb.storage.shard.replication.GroupCommitDelay;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.transaction.CommitQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a shard, with the real {@link CommitQueue}, {@link GroupCommitDelay} and {@link
 * ApplyQueue}. Its Raft log has one entry in flight, as with small commits. Confined to one thread.
 */
final class SimulatedShard {
  /** How far ahead a leader logs the ceiling of its snapshots. */
  private static final double CEILING_MICROS = 300_000;

  /** A timestamp is a microsecond and the number of the shard that has proposed it. */
  private static final long TIMESTAMPS_PER_MICRO = ShardMap.MAX_SHARDS + 1;

  private final SimulatedNodes nodes;
  private final ShardState placement;
  private final CommitQueue queue = new CommitQueue();
  private final GroupCommitDelay delay = new GroupCommitDelay();
  private final ApplyQueue applying = new ApplyQueue();

  private List<Runnable> nextEntry = new ArrayList<>();
  private boolean inFlight;
  private boolean urgent;
  private double ceilingMicros;
  private CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);
  private long clockMicros;
  private long appliedTimestamp;

  SimulatedShard(SimulatedNodes nodes, ShardState placement) {
    this.nodes = nodes;
    this.placement = placement;
  }

  int number() {
    return placement.shard();
  }

  String leader() {
    return requireNonNull(placement.leader());
  }

  /** Serves a snapshot below the logged ceiling, which is renewed when half of it is used up. */
  void awaitSnapshot(Runnable served) {
    double now = nodes.time().nowMicros();
    if (ceilingMicros - now < CEILING_MICROS / 2 && renewal.isDone()) {
      renewal = new CompletableFuture<>();
      urgent = true;
      replicate(() -> {
        ceilingMicros = now + CEILING_MICROS;
        renewal.complete(null);
      });
    }
    if (ceilingMicros >= now) {
      served.run();
    } else {
      var unused = renewal.thenRun(served);
    }
  }

  /** Enters a commit into the queue. */
  CommitQueue.Ticket propose() {
    clockMicros = Math.max(clockMicros + 1, (long) nodes.time().nowMicros());
    return requireNonNull(
        queue.tryEnter(
            () -> clockMicros * TIMESTAMPS_PER_MICRO + number(),
            turns -> nodes.time().after(0, turns)));
  }

  void commitAlone(Runnable applied) {
    var unused = log(propose(), null, () -> {}).thenRun(applied);
  }

  /** Logs a commit in its turn. The future completes when the commit is applied. */
  CompletableFuture<Void> log(CommitQueue.Ticket ticket, @Nullable Intent intent, Runnable logged) {
    CompletableFuture<Void> applied = new CompletableFuture<>();
    long timestamp = intent == null ? ticket.timestamp() : intent.timestamp();
    clockMicros = Math.max(clockMicros, timestamp / TIMESTAMPS_PER_MICRO);
    queue.place(
        ticket,
        timestamp,
        () -> {
          delay.arrived();
          replicate(() -> {
            applying.add(intent, applied, () -> apply(timestamp, applied));
            logged.run();
          });
          queue.leave(ticket);
        });
    return applied;
  }

  private void apply(long timestamp, CompletableFuture<Void> applied) {
    if (timestamp <= appliedTimestamp) {
      throw new IllegalStateException(
          "shard %s applies %s after %s".formatted(number(), timestamp, appliedTimestamp));
    }
    appliedTimestamp = timestamp;
    nodes.time().after(0, () -> applied.complete(null));
  }

  /** Applies an intent in its turn, and logs the decision for the followers. */
  void decide(Intent intent) {
    applying.decide(intent.timestamp(), true, false);
    delay.deferDecision(nowNanos());
    replicate(() -> {});
  }

  private void replicate(Runnable committed) {
    nextEntry.add(committed);
    sendWhenDue();
  }

  private long nowNanos() {
    return Math.round(nodes.time().nowMicros() * 1000);
  }

  private void sendWhenDue() {
    if (inFlight || nextEntry.isEmpty()) {
      return;
    }
    long remainingNanos = urgent ? 0 : delay.remainingNanos(nowNanos());
    if (remainingNanos > 0) {
      nodes.time().after(remainingNanos / 1000.0, this::sendWhenDue);
    } else {
      sendEntry();
    }
  }

  private void sendEntry() {
    List<Runnable> entry = nextEntry;
    nextEntry = new ArrayList<>();
    inFlight = true;
    urgent = false;
    delay.sent(nowNanos());
    nodes.replicate(
        leader(),
        placement.voters(),
        () -> {
          delay.returned(nowNanos());
          entry.forEach(Runnable::run);
          entry.clear();
          inFlight = false;
          sendWhenDue();
        });
  }
}
