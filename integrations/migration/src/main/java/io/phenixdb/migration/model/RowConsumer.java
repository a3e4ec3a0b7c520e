package io.phenixdb.migration.model;

import java.sql.SQLException;

/** Receives rows. */
public interface RowConsumer {
  void accept(Row row) throws SQLException;
}
