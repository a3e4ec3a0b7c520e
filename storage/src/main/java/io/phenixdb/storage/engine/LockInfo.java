package io.phenixdb.storage.engine;

import java.util.List;

/**
 * A lock that a session holds or waits for.
 *
 * @param sessionId 0 for work of the engine itself, and for a transaction that is committing
 * @param id the id of the table or catalog object, or the number of an advisory lock
 * @param fastPath whether it was taken without a queue
 * @param waitStartMillis since the epoch; 0 if it is granted
 * @param blockers the sessions that hold the lock in a conflicting mode, or are ahead in its queue
 */
public record LockInfo(
    long sessionId,
    Kind kind,
    long id,
    LockMode mode,
    boolean fastPath,
    long waitStartMillis,
    List<Long> blockers) {
  /** What is locked. */
  public enum Kind {
    TABLE,
    ROW,
    KEY,
    OBJECT,
    NAME,
    ADVISORY,
    ADVISORY_PAIR
  }

  /** Whether the session holds it. */
  public boolean isGranted() {
    return waitStartMillis == 0;
  }
}
