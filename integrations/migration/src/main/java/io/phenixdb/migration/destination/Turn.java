package io.phenixdb.migration.destination;

import io.phenixdb.migration.model.SqlConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * The right to move changes between source and target, which one process has at a time. It consists
 * of advisory locks, so it ends with its process. A process that waits holds a second lock, by
 * which a follower notices that it should step aside.
 */
public final class Turn implements AutoCloseable {
  private static final long WAITING = 0x7068_656e_6978_0001L;
  private static final long HOLDING = WAITING + 1;
  private static final Duration POLL = Duration.ofMillis(20);

  private final SqlConnection session;

  /** Waits for the turn, and runs {@code onWait} once if that takes more than a few seconds. */
  public Turn(Target target, Runnable onWait) throws SQLException {
    this.session = target.connect();
    try {
      int polls = 0;
      for (long lock : new long[] {WAITING, HOLDING}) {
        while (!tryLock(lock)) {
          LockSupport.parkNanos(POLL.toNanos());
          if (++polls == Duration.ofSeconds(5).dividedBy(POLL)) {
            onWait.run();
          }
        }
      }
      unlock(WAITING);
    } catch (SQLException | RuntimeException e) {
      session.close();
      throw e;
    }
  }

  private boolean tryLock(long lock) throws SQLException {
    return session.row("SELECT pg_try_advisory_lock(" + lock + ")").flag(0);
  }

  private void unlock(long lock) throws SQLException {
    session.execute("SELECT pg_advisory_unlock(" + lock + ")");
  }

  /** Whether another process waits for the turn. */
  public boolean isWanted() throws SQLException {
    if (!tryLock(WAITING)) {
      return true;
    }
    unlock(WAITING);
    return false;
  }

  @Override
  public void close() {
    session.close();
  }
}
