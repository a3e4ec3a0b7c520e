package io.phenixdb.storage.engine;

/** The outcome of a transaction. */
public enum TransactionOutcome {
  /** It has not ended yet. */
  IN_PROGRESS,
  /** Its changes are committed. */
  COMMITTED,
  /** It has changed nothing, and never will. */
  ABORTED
}
