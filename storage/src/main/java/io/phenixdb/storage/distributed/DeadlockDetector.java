package io.phenixdb.storage.distributed;

import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.state.QuorumWait;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Finds deadlocks that span shards. While a transaction waits for a lock, its coordinator collects
 * the wait-for graph from all nodes. The caller with the greatest name in a cycle is the victim.
 * Thread-safe.
 */
final class DeadlockDetector {
  private static final long FIRST_CHECK_MILLIS = 50;
  private static final long MAX_INTERVAL_MILLIS = 1_000;

  private final ClusterNode node;
  private final Map<Object, String> names = Collections.synchronizedMap(new WeakHashMap<>());

  DeadlockDetector(ClusterNode node) {
    this.node = node;
  }

  /** The name of a caller in the lock tables of all nodes. */
  String name(Object caller) {
    return names.computeIfAbsent(caller, _ -> node.clock().now() + "@" + node.nodes().self());
  }

  /** Waits for a lock; it fails for the victim of a deadlock. */
  void await(Object caller, CompletableFuture<Void> granted, LockWait wait) {
    CompletableFuture<Void> over = new CompletableFuture<>();
    var unused = granted.whenComplete((_, _) -> over.complete(null));
    watch(name(caller), over, FIRST_CHECK_MILLIS);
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
    node.peers().askAll(PeerService::lockWaits).values().forEach(graph::putAll);
    return graph;
  }

  /** Whether a caller is on a cycle in which all other names are less. */
  static boolean isVictim(String caller, Map<String, Set<String>> graph) {
    Set<String> seen = new HashSet<>();
    Deque<String> ahead = new ArrayDeque<>(List.of(caller));
    while (!ahead.isEmpty()) {
      for (String blocker : graph.getOrDefault(ahead.remove(), Set.of())) {
        if (blocker.compareTo(caller) <= 0 && seen.add(blocker)) {
          ahead.add(blocker);
        }
      }
    }
    return seen.contains(caller);
  }
}
