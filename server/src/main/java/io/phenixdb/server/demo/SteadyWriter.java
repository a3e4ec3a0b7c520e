package io.phenixdb.server.demo;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A program that writes one numbered row after the other, each in a transaction of its own, and
 * connects again when it has to. The number goes up only when the row is known to be there.
 */
final class SteadyWriter implements Runnable {
  private static final String DUPLICATE = "23505";
  private static final long PAUSE_NANOS = 20_000_000;

  private final String url;
  private final Write write;
  private volatile boolean stopped;
  private volatile long written;
  private volatile long longestNanos;
  private volatile int reconnects = -1;

  /** The statements of one transaction. The first inserts a row whose primary key is the number. */
  interface Write {
    List<String> statements(long number);
  }

  SteadyWriter(String url, Write write) {
    this.write = write;
    this.url = url;
  }

  /** Rows that are known to be committed: 1 to this number. */
  long written() {
    return written;
  }

  /** The longest time from one row to the next. */
  long longestNanos() {
    return longestNanos;
  }

  /** How often it had to connect again. */
  int reconnects() {
    return reconnects;
  }

  void stop() {
    stopped = true;
  }

  @Override
  public void run() {
    long last = System.nanoTime();
    while (!stopped) {
      reconnects++;
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        connection.setAutoCommit(false);
        while (!stopped) {
          commitNext(connection, statement);
          written++;
          long now = System.nanoTime();
          longestNanos = Math.max(longestNanos, now - last);
          last = now;
        }
      } catch (SQLException e) {
        // A leader has gone. The same row is tried again: its key tells whether it is there.
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }
  }

  private void commitNext(Connection connection, Statement statement) throws SQLException {
    try {
      for (String sql : write.statements(written + 1)) {
        statement.execute(sql);
      }
      connection.commit();
    } catch (SQLException e) {
      if (!DUPLICATE.equals(e.getSQLState())) {
        throw e;
      }
      connection.rollback();
    }
  }
}
