package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.CatalogCalls;
import io.phenixdb.storage.catalog.TriggerDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.EventJournal;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Map;
import java.util.Set;

/** Source of the tables of information_schema and sys. Thread-safe. */
public interface SystemTables {

  /**
   * Computes a table.
   *
   * @param columns positions of the columns wanted, in order
   * @param needed the positions of those whose values are read; the others may have any
   * @param keys the values wanted, by the positions of their columns
   * @return rows of those columns; the caller closes it
   */
  BatchCursor read(
      String schema,
      String table,
      int[] columns,
      Set<Integer> needed,
      Map<Integer, ScanKeys> keys,
      ExecutionContext context);

  /** Functions about the objects that a statement sees. */
  default CatalogCalls catalogCalls(ExecutionContext context) {
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "there is no catalog behind these system tables");
  }

  /** What the database remembers of what happened to it. */
  default EventJournal journal() {
    throw new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "there is no event journal behind these system tables");
  }

  /** Counts written rows for the statistics views. */
  default void countWrites(long tableId, TriggerDefinition.Event event, int rows) {}

  /** Counts an ANALYZE that began at a time, in milliseconds since the epoch. */
  default void countAnalysis(long tableId, long millis) {}
}
