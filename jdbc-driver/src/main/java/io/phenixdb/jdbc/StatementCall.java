package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The current call of a statement, which another thread can cancel. A cancellation that reaches the
 * database before the call is sent again. One that comes before the first call was meant for that:
 * the program was about to make it.
 */
final class StatementCall {
  private static final long FIRST_PAUSE_MILLIS = 5;

  /** After so long the database knows of the cancel, and the statement takes its time. */
  private static final long LAST_PAUSE_MILLIS = 640;

  /** Counts the starts and ends of calls, so it is odd during one. Only the caller writes it. */
  private final AtomicInteger steps = new AtomicInteger();

  private volatile boolean called;
  private volatile boolean cancelledEarly;

  /**
   * The program has called the statement; {@link #end} must follow.
   *
   * @throws SQLException 57014 when it was cancelled before
   */
  void begin() throws SQLException {
    steps.setRelease((steps.getPlain() + 1) | 1);
    if (!called) {
      called = true;
      if (cancelledEarly) {
        throw SqlErrors.of("57014", "the statement was cancelled before it began");
      }
    }
  }

  void end() {
    steps.setRelease((steps.getPlain() + 1) & ~1);
  }

  /** Cancels the call that is under way, if any. */
  void cancel(Failures.Action cancel) throws SQLException {
    cancelledEarly = !called;
    int call = steps.get();
    cancel.run();
    long pause = FIRST_PAUSE_MILLIS;
    try {
      while ((call & 1) != 0 && pause <= LAST_PAUSE_MILLIS && !endsWithin(call, pause)) {
        cancel.run();
        pause *= 2;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean endsWithin(int call, long millis) throws InterruptedException {
    for (long waited = 0; waited < millis && steps.get() == call; waited++) {
      Thread.sleep(1);
    }
    return steps.get() != call;
  }
}
