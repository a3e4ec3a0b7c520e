package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.List;

/**
 * Applies the parts of a table's definition that are SQL to the rows that a referential action
 * changes: defaults, generated columns, checks and partition bounds. Storage cannot evaluate them.
 */
@FunctionalInterface
public interface RowRules {
  /** For an engine without SQL: rows are written as they are. */
  RowRules NONE = (transaction, change, rows) -> rows;

  /**
   * What a referential action does to the rows of a table.
   *
   * @param columns ordinals of the columns that it sets
   * @param toDefaults whether they get their defaults; otherwise the rows have the new values
   */
  record Change(TableDefinition table, List<Integer> columns, boolean toDefaults) {
    public Change {
      columns = List.copyOf(columns);
    }

    /** Whether the table has any rule to apply. */
    public boolean hasRules() {
      return toDefaults
          || !table.checks().isEmpty()
          || table.partitioning() != null
          || table.columns().stream()
              .anyMatch(column -> column.isGenerated() || column.hasDomain());
    }
  }

  /**
   * Returns the rows as they must be stored.
   *
   * @param rows whole rows of the table
   * @throws io.phenixdb.storage.error.DatabaseException 23514 or 23502 when a row violates a rule
   */
  Batch apply(Transaction transaction, Change change, Batch rows);

  /** Replaces rows for a referential action. */
  default void update(Transaction transaction, Change change, long[] rowIds, Batch rows) {
    transaction.update(change.table(), rowIds, rows);
  }

  /** Deletes rows for a referential action. */
  default void delete(Transaction transaction, TableDefinition table, long[] rowIds) {
    transaction.delete(table, rowIds, rowIds.length);
  }
}
