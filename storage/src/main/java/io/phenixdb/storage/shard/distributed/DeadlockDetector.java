package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Finds deadlocks that span shards. While a transaction waits for a lock, its coordinator collects
 * the wait-for graph from all nodes. The youngest caller in a cycle is the victim. A caller ages
 * until it commits, so a transaction that is retried wins in the end. Thread-safe.
 */
final class DeadlockDetector {
  private static final long FIRST_CHECK_MILLIS = 50;
  private static final long MAX_INTERVAL_MILLIS = 1_000;
  private static final long ORDERED_SECONDS = 5;

  private final ClusterNode node;
  private volatile long orderedUntilNanos = System.nanoTime();

  DeadlockDetector(ClusterNode node) {
    this.node = node;
  }

  /** As {@link io.phenixdb.storage.transaction.ShardAccess#orderWriters}, on this node. */
  void orderWriters() {
    orderedUntilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(ORDERED_SECONDS);
  }

  boolean areWritersOrdered() {
    return System.nanoTime() - orderedUntilNanos < 0;
  }

  /** Waits for a lock; it fails for the victim of a deadlock. */
  void await(String caller, CompletableFuture<Void> granted, LockWait wait) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    var unused = granted.whenComplete((_, _) -> over.complete(null));
    watch(caller, over, FIRST_CHECK_MILLIS);
    try {
      wait.await(over);
    } finally {
      over.complete(null);
    }
    if (!granted.isDone()) {
      throw new DatabaseException(
          SqlState.DEADLOCK_DETECTED,
          "this transaction and others wait for each other's locks on several shards; run the transaction again");
    }
    QuorumWait.join(granted);
  }

  /** The nodes answer at different moments, so a cycle counts only if it is seen twice. */
  private void watch(String caller, CompletableFuture<Void> over, long delayMillis) {
    CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS, node.threads())
        .execute(() -> {
          if (over.isDone() || IntStream.range(0, 2).allMatch(_ -> isVictim(caller, graph()))) {
            over.complete(null);
          } else {
            watch(caller, over, Math.min(2 * delayMillis, MAX_INTERVAL_MILLIS));
          }
        });
  }

  private Map<String, Set<String>> graph() {
    Map<String, Set<String>> graph = new HashMap<>();
    for (Map<String, Set<String>> ofNode : node.peers().askAll(PeerService::lockWaits).values()) {
      ofNode.forEach((waiter, blockers) ->
          graph.computeIfAbsent(waiter, _ -> new HashSet<>()).addAll(blockers));
    }
    return graph;
  }

  /** Whether a caller is on a cycle in which all other {@link CallerNames} are less. */
  static boolean isVictim(String caller, Map<String, Set<String>> graph) {
    Set<String> seen = new HashSet<>();
    Deque<String> ahead = new ArrayDeque<>(List.of(caller));
    while (!ahead.isEmpty()) {
      String waiter = ahead.remove();
      for (String blocker : graph.getOrDefault(waiter, Set.of())) {
        // A caller waits for itself only until its lock timeout.
        if (!blocker.equals(waiter) && blocker.compareTo(caller) <= 0 && seen.add(blocker)) {
          ahead.add(blocker);
        }
      }
    }
    return seen.contains(caller);
  }
}
