package io.phenixdb.executor.system.directory;

import io.phenixdb.executor.operator.ExecutionContext;

/** Asks the planner how many rows a query has. Thread-safe. */
@FunctionalInterface
public interface RowEstimates {
  /** The estimate for a query of the catalog that a statement sees. */
  double of(String query, ExecutionContext execution);
}
