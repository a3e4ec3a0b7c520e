package io.phenixdb.executor.monitor.metrics;

/** The kinds of statements that are timed apart. */
public enum StatementKind {
  QUERY,
  MODIFICATION,
  DEFINITION,
  TRANSACTION,
  OTHER
}
