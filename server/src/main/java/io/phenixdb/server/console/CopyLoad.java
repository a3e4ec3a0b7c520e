package io.phenixdb.server.console;

import io.phenixdb.jdbc.spi.CopyPart;
import io.phenixdb.jdbc.spi.CopyingStatement;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One COPY FROM STDIN, to which the console streams rows. Closing it before {@link #finish} loads
 * nothing. Confined to one thread.
 */
final class CopyLoad implements AutoCloseable {
  private final Statement statement;

  /** Null once it has been sent. */
  private @Nullable String sql;

  CopyLoad(Connection connection, String sql) throws SQLException {
    this.statement = connection.createStatement();
    this.sql = sql;
  }

  Statement statement() {
    return statement;
  }

  void send(byte[] rows) throws SQLException {
    for (int from = 0; from < rows.length; from += CopyPart.BYTES) {
      send(Arrays.copyOfRange(rows, from, Math.min(rows.length, from + CopyPart.BYTES)), false);
    }
  }

  /** Ends the rows; returns how many were loaded. */
  long finish() throws SQLException {
    send(new byte[0], true);
    return statement.getLargeUpdateCount();
  }

  private void send(byte[] rows, boolean last) throws SQLException {
    CopyPart part = new CopyPart(sql, rows, last);
    sql = null;
    statement.unwrap(CopyingStatement.class).copy(part);
  }

  @Override
  public void close() throws SQLException {
    statement.close();
  }
}
