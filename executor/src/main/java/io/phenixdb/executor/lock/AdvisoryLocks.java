package io.phenixdb.executor.lock;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/**
 * The advisory locks of a database. A session that holds a lock gets it again at once; the others
 * get it in the order in which they ask. Thread-safe.
 */
public final class AdvisoryLocks {
  /** Locks that are held at a time. */
  private static final int CAPACITY = 1_000_000;

  private static final long POLL_MILLIS = 20;

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** How often each session holds a lock. */
  private final Map<Key, Map<Request, Integer>> held = new HashMap<>();

  /** What each session waits for, oldest first. */
  private final Map<Long, Request> waiting = new LinkedHashMap<>();

  /**
   * What is locked.
   *
   * @param pair whether it was given as two numbers of 32 bits, which are other locks than one of
   *     64
   */
  public record Key(long number, boolean pair) {}

  /** A lock as one session holds it or asks for it. */
  public record Request(long sessionId, Key key, boolean shared) {
    private boolean conflicts(Request other) {
      return sessionId != other.sessionId && key.equals(other.key) && !(shared && other.shared);
    }
  }

  /** Takes a lock if that needs no waiting; tells whether it has. */
  public boolean tryTake(Request request) {
    lock.lock();
    try {
      boolean free = blockers(request).isEmpty();
      if (free) {
        grant(request);
      }
      return free;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Takes a lock.
   *
   * @param check called while it waits; what it raises ends the wait
   * @throws DatabaseException 40001 when the wait would have no end
   */
  public void take(Request request, Runnable check) {
    lock.lock();
    try {
      waiting.put(request.sessionId(), request);
      while (!blockers(request).isEmpty()) {
        if (waitsFor(request, request.sessionId(), new HashSet<>())) {
          throw new DatabaseException(
              SqlState.DEADLOCK_DETECTED,
              "deadlock detected: sessions wait for each other's advisory locks");
        }
        check.run();
        boolean unused = changed.await(POLL_MILLIS, TimeUnit.MILLISECONDS);
      }
      grant(request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(
          SqlState.QUERY_CANCELED, "the wait for an advisory lock was interrupted", e);
    } finally {
      waiting.remove(request.sessionId());
      if (!waiting.isEmpty()) {
        changed.signalAll();
      }
      lock.unlock();
    }
  }

  private void grant(Request request) {
    if (held.size() >= CAPACITY && !held.containsKey(request.key())) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY,
          CAPACITY + " advisory locks are held, as many as there may be; release some");
    }
    held.computeIfAbsent(request.key(), key -> new HashMap<>()).merge(request, 1, Integer::sum);
  }

  /** The sessions that a request must wait for: holders, and those who have asked before. */
  private List<Long> blockers(Request request) {
    Set<Request> holders = held.getOrDefault(request.key(), Map.of()).keySet();
    boolean holds = holders.stream().anyMatch(holder -> holder.sessionId() == request.sessionId());
    Stream<Request> earlier =
        holds
            ? Stream.empty()
            : waiting.values().stream()
                .takeWhile(other -> other.sessionId() != request.sessionId());
    return Stream.concat(holders.stream(), earlier)
        .filter(request::conflicts)
        .map(Request::sessionId)
        .toList();
  }

  private boolean waitsFor(Request request, long sessionId, Set<Long> seen) {
    return blockers(request).stream()
        .anyMatch(other ->
            other == sessionId
                || (seen.add(other)
                    && waiting.get(other) instanceof Request next
                    && waitsFor(next, sessionId, seen)));
  }

  /** Gives back one hold of a lock. */
  public void release(Request request) {
    lock.lock();
    try {
      held.computeIfPresent(
          request.key(),
          (key, holders) -> {
            holders.computeIfPresent(request, (same, count) -> count == 1 ? null : count - 1);
            return holders.isEmpty() ? null : holders;
          });
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** All requests, each with whether it is granted. */
  public Map<Request, Boolean> requests() {
    lock.lock();
    try {
      Map<Request, Boolean> all = new LinkedHashMap<>();
      held.values().forEach(holders -> holders.keySet().forEach(request -> all.put(request, true)));
      waiting.values().forEach(request -> all.putIfAbsent(request, false));
      return all;
    } finally {
      lock.unlock();
    }
  }
}
