package io.phenixdb.executor.operator;

import io.phenixdb.storage.catalog.TriggerDefinition;

/** Counts written rows for the statistics views. */
@FunctionalInterface
public interface WriteCounts {
  /** Counts rows that a statement has inserted, updated or deleted. */
  void add(long tableId, TriggerDefinition.Event event, int rows);
}
