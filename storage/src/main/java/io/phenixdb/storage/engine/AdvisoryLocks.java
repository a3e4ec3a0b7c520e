package io.phenixdb.storage.engine;

import org.jspecify.annotations.Nullable;

/** One session's locks on numbers. They outlive its transactions. Confined to the session. */
public interface AdvisoryLocks {
  /**
   * A lock in a mode.
   *
   * @param pair whether the number was given as two of 32 bits, which makes it another lock
   */
  record Request(long number, boolean pair, boolean shared) {
    /** Its mode in the table of locks. */
    public LockMode mode() {
      return shared ? LockMode.SHARE : LockMode.EXCLUSIVE;
    }
  }

  /**
   * Takes a lock that the session does not hold in that mode, and returns whether it has.
   *
   * @param wait null not to wait
   */
  boolean take(Request request, @Nullable LockWait wait);

  /** Releases a lock that the session holds. */
  void release(Request request);
}
