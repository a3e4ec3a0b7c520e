package io.phenixdb.migration.model;

import java.sql.SQLException;

/** Receives rows as lines of the text format of {@code COPY}: UTF-8, with the line end. */
public interface RowSink {
  void accept(byte[] line) throws SQLException;
}
