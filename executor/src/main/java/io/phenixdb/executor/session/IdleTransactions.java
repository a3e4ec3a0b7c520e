package io.phenixdb.executor.session;

import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ends sessions whose open transaction has been idle for longer than they allow ({@code
 * idle_in_transaction_session_timeout}). It has a thread while there are such sessions.
 * Thread-safe.
 */
final class IdleTransactions {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
  private static final long LONGEST_PAUSE_MILLIS = 500;

  private final SessionRegistry registry;
  private final Scheduler scheduler;
  private boolean watching;

  IdleTransactions(SessionRegistry registry, Scheduler scheduler) {
    this.registry = registry;
    this.scheduler = scheduler;
  }

  /**
   * What a session was seen doing.
   *
   * @param transactionMillis when its transaction began
   * @param statements how many statements it had begun
   * @param sinceNanos when it was seen so for the first time
   */
  private record Idling(long transactionMillis, long statements, long sinceNanos) {
    boolean goesOn(SessionInfo session) {
      return session.transactionMillis() == transactionMillis && session.statements() == statements;
    }
  }

  /** A session has set a limit. */
  synchronized void watch() {
    if (!watching) {
      watching = true;
      Map<Long, Idling> idling = new HashMap<>();
      scheduler.schedule("idle-transactions", FIRST_PAUSE, hurried -> check(idling));
    }
  }

  /** Checks all sessions; returns the pause until the next check, or null if none has a limit. */
  private @Nullable Duration check(Map<Long, Idling> idling) {
    long shortest = Long.MAX_VALUE;
    synchronized (this) {
      for (SessionInfo session : registry.sessions()) {
        long limit = session.idleTransactionLimitMillis();
        shortest = limit == 0 ? shortest : Math.min(shortest, limit);
      }
      if (shortest == Long.MAX_VALUE) {
        watching = false;
        return null;
      }
    }
    long now = System.nanoTime();
    idling.keySet().removeIf(id -> registry.session(id) == null);
    for (SessionInfo session : registry.sessions()) {
      long limit = session.idleTransactionLimitMillis();
      Idling before = idling.get(session.id());
      if (limit == 0 || !session.inTransaction() || !session.running().isEmpty()) {
        idling.remove(session.id());
      } else if (before == null || !before.goesOn(session)) {
        idling.put(
            session.id(), new Idling(session.transactionMillis(), session.statements(), now));
      } else if (now - before.sinceNanos() > limit * 1_000_000) {
        session.end(
            "the session was ended as its transaction had been idle for longer than"
                + " idle_in_transaction_session_timeout, "
                + limit
                + " ms");
      }
    }
    return Duration.ofMillis(Math.clamp(shortest / 10, 1, LONGEST_PAUSE_MILLIS));
  }
}
