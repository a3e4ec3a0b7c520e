package io.phenixdb.storage.transaction.lock;

import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The advisory locks of a session in a lock table. Confined to the session. */
final class AdvisoryHolder implements AdvisoryLocks {
  private static final int CAPACITY = 1_000_000;

  private final LockTable table;
  private final LockHolder holder;
  private final AtomicInteger total;

  /** It stands for the thread, which may wait for a lock that it took on a pooled connection. */
  record Caller(long sessionId) {}

  /** A holder without locks; {@code total} counts those of all sessions. */
  AdvisoryHolder(LockTable table, long sessionId, AtomicInteger total) {
    this.table = table;
    this.total = total;
    this.holder = new LockHolder(new Caller(sessionId));
    holder.setSession(sessionId);
  }

  @Override
  public boolean take(Request request, @Nullable LockWait wait) {
    boolean taken = false;
    try {
      if (total.incrementAndGet() > CAPACITY) {
        throw new DatabaseException(
            SqlState.OUT_OF_MEMORY,
            CAPACITY + " advisory locks are held, as many as there may be; release some");
      }
      taken =
          wait == null
              ? table.tryTake(Claim.ofAdvisory(request), holder, request.mode())
              : table.take(Claim.ofAdvisory(request), holder, request.mode(), wait);
      return taken;
    } finally {
      if (!taken) {
        release(request); // It may have been granted just as the wait was given up.
      }
    }
  }

  @Override
  public void release(Request request) {
    total.decrementAndGet();
    table.release(Claim.ofAdvisory(request), holder, request.mode());
  }
}
