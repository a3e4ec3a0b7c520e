package io.phenixdb.executor.operator;

/** Receives a statement's progress for {@code sys.statements}. Thread-safe. */
@FunctionalInterface
public interface StatementProgress {
  /** Discards all progress reports. */
  StatementProgress NONE = (done, total) -> {};

  /**
   * Tells how many rows are done.
   *
   * @param total how many it will be at the end, or -1 when unknown
   */
  void tell(long done, long total);

  /** Tells that a helping thread has spent CPU time on the statement. */
  default void helped(long cpuNanos) {}

  /** Whether the statement would be charged to a tenant, and knows none yet. */
  default boolean wantsTenant() {
    return false;
  }

  /** Tells for which tenant of a table the statement works. */
  default void worksFor(long tableId, String tenant) {}

  /** Reports that a scan will read about this many rows. */
  default void scans(long rows) {}

  /** Reports that a scan has read or skipped this many more rows. */
  default void scanned(long rows) {}
}
