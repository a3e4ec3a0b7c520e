package io.phenixdb.storage.transaction;

import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.table.state.NamedCommits;
import java.time.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates transaction ids that are unique across nodes and restarts: milliseconds since 1970 in
 * the upper 44 bits, a counter, and a few bits for the process. All are even until one is
 * requested. Thread-safe.
 */
public final class TransactionIds {
  private static final int PROCESS_BITS = 10;

  private final Clock clock;
  private final long process;
  private final AtomicLong last = new AtomicLong();

  /** Ids that were asked for, of transactions that have not ended. */
  private final Set<Long> running = ConcurrentHashMap.newKeySet();

  /** Ids for a process, which has a number of its own in its lowest bits. */
  public TransactionIds(Clock clock, int process) {
    this.clock = clock;
    this.process = process & ((1 << PROCESS_BITS) - 1) & ~NamedCommits.NAMED;
  }

  long next() {
    long now = clock.millis() << CommitTimestamp.COUNTER_BITS | process;
    return last.updateAndGet(before -> Math.max(before + (1 << PROCESS_BITS), now));
  }

  /** The id by which a transaction can be asked for from now on. */
  long name(long id) {
    long named = id | NamedCommits.NAMED;
    running.add(named);
    return named;
  }

  /** A transaction has ended, and is among the commits if it was committed. */
  void end(long id) {
    if ((id & NamedCommits.NAMED) != 0) {
      running.remove(id);
    }
  }

  boolean isRunning(long id) {
    return running.contains(id);
  }
}
