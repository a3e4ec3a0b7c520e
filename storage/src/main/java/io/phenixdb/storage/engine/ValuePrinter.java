package io.phenixdb.storage.engine;

import io.phenixdb.storage.column.batch.ColumnVector;
import java.time.ZoneId;

/**
 * Writes values for error messages. The executor, which has the text forms of all types, provides
 * it as a service.
 */
public interface ValuePrinter {
  /** The text of a row that is not NULL. */
  String text(ColumnVector column, int row);

  /** The same in PostgreSQL's form. */
  default String postgresText(ColumnVector column, int row, ZoneId zone) {
    return text(column, row);
  }

  /** A name in SQL, with quotes where PostgreSQL needs them. */
  default String postgresName(String name) {
    return name;
  }

  /** A stored expression as PostgreSQL writes it. */
  default String postgresExpression(String sql) {
    return sql;
  }
}
