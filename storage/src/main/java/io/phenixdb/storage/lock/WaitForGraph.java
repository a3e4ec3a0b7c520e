package io.phenixdb.storage.lock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Who waits for whom, and which waits would never end. Guarded by the mutex of its {@link
 * LockTable}.
 */
final class WaitForGraph {
  private final Map<Object, Waiter> byCaller = new HashMap<>();

  /**
   * What a transaction would wait for, directly or through others.
   *
   * @param ownCaller whether that is another transaction of its own caller
   * @param cycles the waits that lead back to it; without them there is no deadlock
   */
  record Obstacles(boolean ownCaller, Set<Waiter> cycles) {}

  void add(Waiter waiter) {
    waiter.holder.waiting = waiter;
    byCaller.put(waiter.holder.caller(), waiter);
  }

  void remove(Waiter waiter) {
    waiter.holder.waiting = null;
    byCaller.remove(waiter.holder.caller(), waiter);
  }

  int size() {
    return byCaller.size();
  }

  /** What is in the way of a transaction that is about to join a queue. */
  Obstacles obstacles(Waiter joining) {
    LockHolder holder = joining.holder;
    Set<Waiter> cycles = new HashSet<>();
    Set<LockHolder> seen = new HashSet<>();
    Deque<LockHolder> ahead = new ArrayDeque<>(joining.blockers());
    while (!ahead.isEmpty()) {
      LockHolder blocker = ahead.remove();
      if (blocker.caller().equals(holder.caller())) {
        return new Obstacles(true, Set.of());
      }
      if (seen.add(blocker)) {
        follow(blocker.waiting, holder, ahead, cycles);
        follow(byCaller.get(blocker.caller()), holder, ahead, cycles);
      }
    }
    return new Obstacles(false, cycles);
  }

  private static void follow(
      @Nullable Waiter waiter, LockHolder origin, Deque<LockHolder> ahead, Set<Waiter> cycles) {
    if (waiter != null) {
      List<LockHolder> blockers = waiter.blockers();
      if (blockers.contains(origin)) {
        cycles.add(waiter);
      } else {
        ahead.addAll(blockers);
      }
    }
  }

  /** Reports the edges, as pairs of a waiting caller and one in its way. */
  void forEachEdge(BiConsumer<Object, Object> edges) {
    byCaller.forEach((caller, waiter) -> {
      if (!waiter.granted.isDone()) {
        waiter.blockers().forEach(blocker -> edges.accept(caller, blocker.caller()));
      }
    });
  }
}
