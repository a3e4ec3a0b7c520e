package io.phenixdb.torture.shard;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Random;

/** A real client of the calibration. One thread at a time uses it. */
final class AccountClient {
  static final int ROWS = 100_000;

  private final Connection connection;
  private final PreparedStatement read;
  private final PreparedStatement update;
  private final Random random;

  /** A client on a connection that the caller closes. */
  AccountClient(Connection connection, long seed) throws SQLException {
    this.connection = connection;
    this.read = connection.prepareStatement("SELECT balance FROM account WHERE id = ?");
    this.update =
        connection.prepareStatement("UPDATE account SET balance = balance + ? WHERE id = ?");
    this.random = new Random(seed);
  }

  static void createTable(Statement admin) throws SQLException {
    admin.execute(
        "CREATE TABLE account (id BIGINT PRIMARY KEY, balance BIGINT) DISTRIBUTED BY (id)");
    admin.execute(
        "INSERT INTO account SELECT x - 1, 0 FROM generate_series(1, " + ROWS + ") AS g (x)");
  }

  /**
   * Runs transactions until a moment of {@link System#nanoTime}, and returns how many succeeded.
   */
  long run(Workload workload, long endNanos) throws SQLException {
    long count = 0;
    while (System.nanoTime() - endNanos < 0) {
      try {
        runOne(workload.next(random));
        count++;
      } catch (SQLException e) {
        if (!String.valueOf(e.getSQLState()).startsWith("40")) {
          throw e;
        }
        if (!connection.getAutoCommit()) {
          connection.rollback();
        }
      }
    }
    return count;
  }

  private void runOne(Workload kind) throws SQLException {
    connection.setAutoCommit(kind != Workload.TRANSFER);
    if (kind == Workload.READ) {
      read.setLong(1, random.nextInt(ROWS));
      try (ResultSet row = read.executeQuery()) {
        if (!row.next()) {
          throw new SQLException("an account is missing");
        }
      }
      return;
    }
    add(1);
    if (kind == Workload.TRANSFER) {
      add(-1);
      connection.commit();
    }
  }

  private void add(long amount) throws SQLException {
    update.setLong(1, amount);
    update.setLong(2, random.nextInt(ROWS));
    update.executeUpdate();
  }
}
