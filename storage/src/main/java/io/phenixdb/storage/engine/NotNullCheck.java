package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import org.jspecify.annotations.Nullable;

/** Enforces the NOT NULL constraints of columns. Stateless. */
public final class NotNullCheck {
  private NotNullCheck() {}

  /**
   * Raises 23502 if the values for a column have a NULL that it does not allow.
   *
   * @param rows the whole rows of those values, or null
   */
  public static void check(
      TableDefinition table, ColumnDefinition column, ColumnVector values, @Nullable Batch rows) {
    if (column.nullable() || !values.mayHaveNulls()) {
      return;
    }
    for (int row = 0; row < values.size(); row++) {
      if (values.isNull(row)) {
        throw new DatabaseException(
                SqlState.NOT_NULL_VIOLATION,
                "column %s of table %s cannot be NULL; give it a value"
                    .formatted(column.name(), table.name()))
            .about(new ErrorSubject(table.name().schema(), table.name().name(), column.name(), ""))
            .worded(Violations.nullValue(table, column.name(), rows, row));
      }
    }
  }
}
