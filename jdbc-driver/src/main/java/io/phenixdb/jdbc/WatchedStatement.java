package io.phenixdb.jdbc;

import io.phenixdb.jdbc.spi.RowProgress;
import java.sql.SQLException;

/** A statement that reports its progress. Obtain it with {@code Statement.unwrap}. */
public interface WatchedStatement {

  /**
   * How far the statement is that runs now; callable from any thread.
   *
   * @throws SQLException 08P01 when the server is of a release that does not tell
   */
  RowProgress progress() throws SQLException;
}
