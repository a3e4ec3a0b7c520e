package io.phenixdb.storage.engine;

import io.phenixdb.storage.runtime.protocol.MethodId;
import java.util.concurrent.CompletableFuture;

/** How a writer waits for a row that another transaction has locked. */
@FunctionalInterface
public interface LockWait {
  /** Sleeps until the lock is granted, however long it takes. */
  LockWait SLEEPING = CompletableFuture::join;

  /**
   * Returns once the lock is granted. Whatever it throws gives the wait up.
   *
   * @param granted completes normally, on a thread that must not be kept
   */
  @MethodId(-1035142688)
  void await(CompletableFuture<Void> granted);

  /** A wait that may end by itself, so that a caller can afford to wait for its own transaction. */
  interface Timed {
    /** Whether it fails after a time. */
    boolean hasTimeout();
  }
}
