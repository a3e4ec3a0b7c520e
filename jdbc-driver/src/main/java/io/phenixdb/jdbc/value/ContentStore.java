package io.phenixdb.jdbc.value;

import java.sql.SQLException;

/** Keeps the content of a Blob or Clob that has changed. */
@FunctionalInterface
public interface ContentStore<T> {
  void put(T content) throws SQLException;
}
