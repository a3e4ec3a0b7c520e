package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.LockMode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The wait-for graph, which detects deadlocks. Guarded by the mutex of its {@link LockTable}. */
final class WaitForGraph {
  private final Map<Object, Waiter> byCaller = new HashMap<>();
  private final Map<Long, Waiter> bySession = new HashMap<>();

  /**
   * What a transaction would wait for, directly or through others.
   *
   * @param ownCaller whether that is another transaction of its own caller
   * @param cycles the waits that lead back to it; without them there is no deadlock
   * @param reached its own wait and all that it depends on
   */
  record Obstacles(boolean ownCaller, Set<Waiter> cycles, Set<Waiter> reached) {}

  /** The waiters of one lock that want the same mode. */
  private record Line(LockQueue queue, LockMode mode) {}

  void add(Waiter waiter) {
    waiter.holder.waiting = waiter;
    byCaller.put(waiter.holder.caller(), waiter);
    bySession.put(waiter.holder.sessionId(), waiter);
  }

  void remove(Waiter waiter) {
    waiter.holder.waiting = null;
    byCaller.remove(waiter.holder.caller(), waiter);
    bySession.remove(waiter.holder.sessionId(), waiter);
  }

  int size() {
    return byCaller.size();
  }

  /** What is in the way of a transaction that is about to join a queue. */
  Obstacles obstacles(Waiter joining) {
    return search(joining, Waiter::blockers);
  }

  /** The same, ignoring the order of the queues. */
  Obstacles holdersInTheWay(Waiter joining) {
    return search(joining, waiter -> waiter.queue.conflicting(waiter.holder, waiter.mode));
  }

  private Obstacles search(Waiter joining, Function<Waiter, List<LockHolder>> edges) {
    LockHolder origin = joining.holder;
    Set<Waiter> cycles = new HashSet<>();
    Set<Waiter> reached = new HashSet<>(Set.of(joining));
    Set<LockHolder> seen = new HashSet<>();
    Deque<LockHolder> ahead = new ArrayDeque<>(edges.apply(joining));
    Map<Line, Long> followed = new HashMap<>();
    if (ahead.stream().noneMatch(other -> arePartners(other, origin))) {
      noteFollowed(joining, followed);
    }
    while (!ahead.isEmpty()) {
      LockHolder blocker = ahead.remove();
      if (blocker.caller().equals(origin.caller())) {
        return new Obstacles(true, Set.of(), reached);
      }
      for (Waiter waiter : seen.add(blocker) ? waitsOf(blocker) : List.<Waiter>of()) {
        if (reached.add(waiter) && !isCovered(waiter, followed)) {
          List<LockHolder> blockers = edges.apply(waiter);
          if (blockers.stream().anyMatch(other -> other == origin || arePartners(other, origin))) {
            cycles.add(waiter);
          } else {
            ahead.addAll(blockers);
            noteFollowed(waiter, followed);
          }
        }
      }
    }
    return new Obstacles(false, cycles, reached);
  }

  private static void noteFollowed(Waiter waiter, Map<Line, Long> followed) {
    if (!waiter.queue.skipsLine(waiter) && !waiter.granted.isDone()) {
      followed.merge(new Line(waiter.queue, waiter.mode), waiter.place, Math::max);
    }
  }

  /**
   * Whether the search has followed a later waiter of the same line, whose blockers include this
   * one's. Skipping it keeps the search linear in the length of a queue.
   */
  private static boolean isCovered(Waiter waiter, Map<Line, Long> followed) {
    return followed.get(new Line(waiter.queue, waiter.mode)) instanceof Long place
        && waiter.place < place
        && !waiter.queue.skipsLine(waiter);
  }

  /** The waits that keep a holder from going on. */
  private List<Waiter> waitsOf(LockHolder holder) {
    Waiter partner =
        bySession.get(holder.sessionId()) instanceof Waiter other
                && arePartners(other.holder, holder)
            ? other
            : null;
    return Stream.of(holder.waiting, byCaller.get(holder.caller()), partner)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Whether two holders are the transaction and the advisory locks of one session. */
  private static boolean arePartners(LockHolder one, LockHolder other) {
    return one.sessionId() == other.sessionId() && one.isAdvisory() != other.isAdvisory();
  }

  List<Waiter> waiters() {
    return byCaller.values().stream().filter(waiter -> !waiter.granted.isDone()).toList();
  }

  /**
   * Reports the edges, as pairs of a waiting caller and one in its way. Two more vertices join a
   * session's waits in different lock tables: {@code #id} holds its advisory locks, and {@code !id}
   * waits for one. They sort before all callers, so they are never the victim. Waits that end by
   * themselves are left out.
   */
  void forEachEdge(BiConsumer<Object, Object> edges) {
    for (Waiter waiter : waiters()) {
      if (waiter.isTentative) {
        continue;
      }
      long session = waiter.holder.sessionId();
      Object from = waiter.holder.isAdvisory() ? "!" + session : waiter.holder.caller();
      if (session != 0) {
        edges.accept("#" + session, from);
      }
      for (LockHolder blocker : nearestBlockers(waiter)) {
        if (willLetPass(blocker, waiter)) {
          continue;
        }
        edges.accept(from, blocker.isAdvisory() ? "#" + blocker.sessionId() : blocker.caller());
        if (blocker.sessionId() != 0) {
          edges.accept(from, "!" + blocker.sessionId());
        }
      }
    }
  }

  /**
   * The blockers of a waiter, without those that the last one among them with the same mode waits
   * for too. A queue then has as many edges as waiters, and the same cycles are found.
   */
  private static List<LockHolder> nearestBlockers(Waiter waiter) {
    List<LockHolder> holders = waiter.queue.conflicting(waiter.holder, waiter.mode);
    List<LockHolder> all = waiter.blockers();
    for (int i = all.size() - 1; i > holders.size(); i--) {
      if (all.get(i).waiting instanceof Waiter ahead
          && ahead.mode == waiter.mode
          && !ahead.isTentative
          && !ahead.queue.skipsLine(ahead)) {
        holders.addAll(all.subList(i, all.size()));
        return holders;
      }
    }
    return all;
  }

  /** Whether a blocker is a schema change that only stands ahead in the queue. */
  private static boolean willLetPass(LockHolder blocker, Waiter waiter) {
    return blocker.waiting instanceof Waiter ahead
        && ahead.yielding != null
        && !waiter.queue.conflicting(waiter.holder, waiter.mode).contains(blocker);
  }
}
