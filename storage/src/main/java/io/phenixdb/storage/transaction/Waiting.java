package io.phenixdb.storage.transaction;

/** What a request does when its lock is busy. */
enum Waiting {
  /** It waits. It goes on without the lock where its caller would wait for itself. */
  IMPLICIT,
  /** It waits, and never goes on without the lock. */
  EXPLICIT,
  /** It gives up. */
  NEVER
}
