package io.phenixdb.server.http;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

/**
 * Ends the process when sessions are still open long after their statements were cancelled. A
 * commit cannot be cancelled, and it may wait forever for a stalled disk. The write-ahead log
 * decides its outcome at the next start. The final checkpoint has no limit, because it begins when
 * no session is left.
 */
final class ShutdownLimit implements Runnable {
  /** How long sessions may take to end after the grace period for statements. */
  static final Duration COMMIT_WAIT = Duration.ofSeconds(30);

  private static final int EXIT_CODE = 1;
  private static final Logger LOG = System.getLogger(ShutdownLimit.class.getName());

  private final IntSupplier openSessions;
  private final IntConsumer halt;

  /**
   * A limit that is checked when it is run.
   *
   * @param halt ends the process with an exit code
   */
  ShutdownLimit(IntSupplier openSessions, IntConsumer halt) {
    this.openSessions = openSessions;
    this.halt = halt;
  }

  /** Checks the limit once a grace period and {@link #COMMIT_WAIT} have passed. */
  void start(Duration drain) {
    CompletableFuture.delayedExecutor(
            drain.plus(COMMIT_WAIT).toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(this);
  }

  @Override
  public void run() {
    int sessions = openSessions.getAsInt();
    if (sessions > 0) {
      LOG.log(
          Level.ERROR,
          "stopping without a checkpoint: {0} sessions did not end, and may be waiting for a commit;"
              + " the next start recovers from the write-ahead log",
          sessions);
      halt.accept(EXIT_CODE);
    }
  }
}
