package io.phenixdb.torture.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.ShardState;
import io.phenixdb.storage.shard.replication.ApplyQueue;
import io.phenixdb.storage.shard.replication.Intent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The leader of a shard: a sequencer lock, a Raft log with one entry in flight, and the real {@link
 * ApplyQueue}. Confined to one thread.
 */
final class SimulatedShard {
  /** How long a decision waits for another record, with which it can share an entry. */
  private static final double SHARING_MICROS = 20_000;

  /** How far ahead a leader logs the ceiling of its snapshots. */
  private static final double CEILING_MICROS = 300_000;

  private final SimulatedNodes nodes;
  private final ShardState placement;
  private final ApplyQueue applying = new ApplyQueue();

  /** The holder of the lock, then those who wait for it. */
  private final Deque<Runnable> lockers = new ArrayDeque<>();

  private List<Runnable> nextEntry = new ArrayList<>();
  private boolean inFlight;
  private double ceilingMicros;
  private CompletableFuture<Void> renewal = CompletableFuture.completedFuture(null);
  private long loggedTimestamp;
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

  /** Locks the sequencer, and gives the least timestamp at which the shard can commit. */
  void lock(LongConsumer vote) {
    lockers.add(() -> vote.accept(loggedTimestamp + 1));
    if (lockers.size() == 1) {
      lockers.element().run();
    }
  }

  void commitAlone(Runnable applied) {
    lock(timestamp -> {
      var unused = log(timestamp, null, () -> {}).thenRun(applied);
    });
  }

  /** Logs a commit and unlocks. The future completes when the commit is applied. */
  CompletableFuture<Void> log(long timestamp, @Nullable Intent intent, Runnable logged) {
    CompletableFuture<Void> applied = new CompletableFuture<>();
    loggedTimestamp = timestamp;
    replicate(() -> {
      applying.add(intent, applied, () -> apply(timestamp, applied));
      logged.run();
    });
    lockers.remove();
    if (!lockers.isEmpty()) {
      nodes.time().after(0, lockers.element());
    }
    return applied;
  }

  private void apply(long timestamp, CompletableFuture<Void> applied) {
    if (timestamp <= appliedTimestamp) {
      throw new IllegalStateException(
          "shard %d applies %d after %d".formatted(number(), timestamp, appliedTimestamp));
    }
    appliedTimestamp = timestamp;
    nodes.time().after(0, () -> applied.complete(null));
  }

  /** Applies an intent in its turn, and logs the decision for the followers. */
  void decide(Intent intent) {
    applying.decide(intent.timestamp(), true, false);
    List<Runnable> entry = nextEntry;
    entry.add(() -> {});
    nodes
        .time()
        .after(
            SHARING_MICROS,
            () -> {
              if (!inFlight && !entry.isEmpty()) {
                sendEntry();
              }
            });
  }

  private void replicate(Runnable committed) {
    nextEntry.add(committed);
    if (!inFlight) {
      sendEntry();
    }
  }

  private void sendEntry() {
    List<Runnable> entry = nextEntry;
    nextEntry = new ArrayList<>();
    inFlight = !entry.isEmpty();
    if (inFlight) {
      nodes.replicate(
          leader(),
          placement.voters(),
          () -> {
            entry.forEach(Runnable::run);
            entry.clear();
            sendEntry();
          });
    }
  }
}
