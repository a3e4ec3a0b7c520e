package io.phenixdb.storage.transaction;

/** The wait policy of a lock request. */
enum Waiting {
  /** It waits. It continues without the lock where its caller would wait for itself. */
  IMPLICIT,
  /** It waits, and never continues without the lock. */
  EXPLICIT,
  /** It does not wait. */
  NEVER
}
