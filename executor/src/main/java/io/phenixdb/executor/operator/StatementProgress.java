package io.phenixdb.executor.operator;

/** Receives a statement's progress for {@code sys.statements}. Thread-safe. */
@FunctionalInterface
public interface StatementProgress {
  /** Nobody watches. */
  StatementProgress NONE = (done, total) -> {};

  /**
   * Tells how many rows are done.
   *
   * @param total how many it will be at the end, or -1 when nobody knows
   */
  void tell(long done, long total);

  /** Tells that a helping thread has spent CPU time on the statement. */
  default void helped(long cpuNanos) {}

  /** Tells that a scan is about to read about so many rows. */
  default void scans(long rows) {}

  /** Tells that a scan has read or skipped so many rows more. */
  default void scanned(long rows) {}
}
