package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;

/** Enforces the NOT NULL constraints of columns. Stateless. */
public final class NotNullCheck {
  private NotNullCheck() {}

  /** Raises 23502 if the values for a column have a NULL that it does not allow. */
  public static void check(TableDefinition table, ColumnDefinition column, ColumnVector values) {
    if (column.nullable() || !values.mayHaveNulls()) {
      return;
    }
    for (int row = 0; row < values.size(); row++) {
      if (values.isNull(row)) {
        throw new DatabaseException(
                SqlState.NOT_NULL_VIOLATION,
                "column %s of table %s cannot be NULL; give it a value"
                    .formatted(column.name(), table.name()))
            .about(new ErrorSubject(table.name().schema(), table.name().name(), column.name(), ""));
      }
    }
  }
}
