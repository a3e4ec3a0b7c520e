package io.phenixdb.planner.catalog.statistics;

import io.phenixdb.planner.catalog.foreign.ForeignSources;
import org.jspecify.annotations.Nullable;

/** Statistics that costing asks for. Thread-safe; answers in bounded time. */
public interface TableStatistics {
  /** Approximate number of rows of a table. */
  double rows(long tableId);

  /** Describes the sources of foreign tables. Calls block until the source answers. */
  default ForeignSources foreignSources() {
    return ForeignSources.NONE;
  }

  /** What executions have taught about the statement that is planned. */
  default Corrections corrections() {
    return Corrections.NONE;
  }

  /** Grows when statistics were gathered on demand, so that plans made before are recreated. */
  default long version() {
    return 0;
  }

  /**
   * What is known about a column, or null.
   *
   * @param columnId id of the column, which stays the same when columns before it are dropped
   */
  default @Nullable ColumnStatistics column(long tableId, int columnId) {
    return null;
  }
}
