package io.phenixdb.executor.expression.lock;

import java.util.concurrent.CompletableFuture;

/** How a statement sleeps: a cancel or its timeout wakes it, so it need not poll. */
public interface CancellableWait {
  /**
   * Sleeps until an event completes in any way or some time has passed, and returns whether the
   * event has. The statement gives up its request slot meanwhile.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 57014 when the statement must stop
   */
  boolean await(CompletableFuture<?> event, long nanos);

  /** The time that the statement has left, at least 1; 0 if there is no limit. */
  long remainingMillis();
}
