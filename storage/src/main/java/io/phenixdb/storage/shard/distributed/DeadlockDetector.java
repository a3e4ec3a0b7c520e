package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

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

  /** Guarded by this. */
  private @Nullable Collected recent;

  private record Collected(long startNanos, Map<String, Set<String>> graph) {}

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
          if (over.isDone()
              || (isVictim(caller, recentGraph(delayMillis))
                  && isVictim(caller, graph())
                  && isVictim(caller, graph()))) {
            over.complete(null);
          } else {
            watch(caller, over, Math.min(2 * delayMillis, MAX_INTERVAL_MILLIS));
          }
        });
  }

  /** Many waiters share one collection of the graph, if it began since their last check. */
  private Map<String, Set<String>> recentGraph(long ageMillis) {
    long oldestNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(ageMillis);
    synchronized (this) {
      if (recent == null || recent.startNanos() - oldestNanos < 0) {
        recent = new Collected(System.nanoTime(), withoutDeadEnds(graph()));
      }
      return recent.graph();
    }
  }

  /** The part of a graph from which a cycle can be reached. It is usually empty. */
  static Map<String, Set<String>> withoutDeadEnds(Map<String, Set<String>> graph) {
    Map<String, Set<String>> rest = new HashMap<>();
    Map<String, List<String>> waitersOf = new HashMap<>();
    graph.forEach((waiter, blockers) -> {
      for (String blocker : blockers) {
        if (!blocker.equals(waiter)) {
          rest.computeIfAbsent(waiter, _ -> new HashSet<>()).add(blocker);
          waitersOf.computeIfAbsent(blocker, _ -> new ArrayList<>()).add(waiter);
        }
      }
    });
    Deque<String> ends = new ArrayDeque<>(waitersOf.keySet());
    ends.removeIf(rest::containsKey);
    while (ends.poll() instanceof String end) {
      for (String waiter : waitersOf.getOrDefault(end, List.of())) {
        Set<String> blockers = requireNonNull(rest.get(waiter));
        blockers.remove(end);
        if (blockers.isEmpty()) {
          rest.remove(waiter);
          ends.add(waiter);
        }
      }
    }
    return rest;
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
