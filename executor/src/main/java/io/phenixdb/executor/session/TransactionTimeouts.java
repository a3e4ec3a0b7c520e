package io.phenixdb.executor.session;

import io.phenixdb.executor.session.SessionRegistry.SessionInfo;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Ends sessions that exceed {@code transaction_timeout} or {@code
 * idle_in_transaction_session_timeout}. It polls while a session has such a limit. Thread-safe.
 */
final class TransactionTimeouts {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
  private static final long LONGEST_PAUSE_MILLIS = 500;

  private final SessionRegistry registry;
  private final Scheduler scheduler;
  private boolean watching;

  TransactionTimeouts(SessionRegistry registry, Scheduler scheduler) {
    this.registry = registry;
    this.scheduler = scheduler;
  }

  /** Identifies a transaction, a statement in auto-commit mode, or the pause after a statement. */
  private record Phase(long session, long transactionMillis, long statements) {}

  /** A session has set a limit. */
  synchronized void watch() {
    if (!watching) {
      watching = true;
      Map<Phase, Long> firstSeenNanos = new HashMap<>();
      scheduler.schedule("transaction-timeouts", FIRST_PAUSE, _ -> check(firstSeenNanos));
    }
  }

  private synchronized OptionalLong shortestLimit() {
    OptionalLong shortest =
        registry.sessions().stream()
            .flatMapToLong(session ->
                LongStream.of(
                    session.idleTransactionLimitMillis(), session.transactionLimitMillis()))
            .filter(limit -> limit > 0)
            .min();
    watching = shortest.isPresent();
    return shortest;
  }

  /** Checks all sessions; returns the pause until the next check, or null if none has a limit. */
  private @Nullable Duration check(Map<Phase, Long> firstSeenNanos) {
    OptionalLong shortest = shortestLimit();
    if (shortest.isEmpty()) {
      return null;
    }
    Set<Phase> current = new HashSet<>();
    for (SessionInfo session : registry.sessions()) {
      check(
          session,
          phase -> {
            long now = System.nanoTime();
            current.add(phase);
            return TimeUnit.NANOSECONDS.toMillis(
                now - firstSeenNanos.computeIfAbsent(phase, _ -> now));
          });
    }
    firstSeenNanos.keySet().retainAll(current);
    return Duration.ofMillis(Math.clamp(shortest.getAsLong() / 10, 1, LONGEST_PAUSE_MILLIS));
  }

  private static void check(SessionInfo session, ToLongFunction<Phase> ageMillis) {
    long began = session.transactionMillis();
    boolean runs = !session.running().isEmpty();
    long limit = session.transactionLimitMillis();
    long idleLimit = session.idleTransactionLimitMillis();
    if (limit > 0
        && (began != 0 || runs)
        && ageMillis.applyAsLong(
                new Phase(session.id(), began, began == 0 ? session.statements() : -1))
            > limit) {
      session.end(
          "the session was ended as its transaction had taken longer than transaction_timeout, "
              + limit
              + " ms");
    } else if (idleLimit > 0
        && session.inTransaction()
        && !runs
        && ageMillis.applyAsLong(new Phase(session.id(), began, session.statements()))
            > idleLimit) {
      session.end(
          "the session was ended as its transaction had been idle for longer than idle_in_transaction_session_timeout, "
              + idleLimit
              + " ms");
    }
  }
}
