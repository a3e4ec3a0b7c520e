package io.phenixdb.storage.transaction;

/** The wait policy of a lock request. */
enum Waiting {
  /** It waits. It goes on without the lock where its caller would wait for itself. */
  IMPLICIT,
  /** It waits, and never goes on without the lock. */
  EXPLICIT,
  /** It gives up. */
  NEVER
}
