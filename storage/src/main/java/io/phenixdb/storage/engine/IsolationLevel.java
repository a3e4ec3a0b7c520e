package io.phenixdb.storage.engine;

/**
 * A transaction isolation level. SNAPSHOT is the default and is reported to JDBC as REPEATABLE
 * READ.
 */
public enum IsolationLevel {
  READ_COMMITTED,
  SNAPSHOT,
  SERIALIZABLE,
  /** Behaves as READ_COMMITTED, and is reported by its own name. */
  READ_UNCOMMITTED;

  /** Whether each statement takes a snapshot of its own. */
  public boolean hasStatementSnapshots() {
    return this == READ_COMMITTED || this == READ_UNCOMMITTED;
  }
}
