package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;

/**
 * Connections to the PostgreSQL port of a server of their own, for tests of concurrent
 * transactions.
 */
final class Clients implements AutoCloseable {
  final RunningServer server = RunningServer.start();
  private final Client monitor = connect();

  Client connect(String... properties) {
    try {
      return new Client(server.connect(properties));
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** Adds shards, if any, and distributes some tables by their column {@code id}. */
  void distribute(int shards, String... tables) {
    if (shards > 0) {
      server.run("ALTER DATABASE ADD SHARDS " + shards);
      for (String table : tables) {
        server.run("ALTER TABLE " + table + " SET DISTRIBUTED BY (id)");
      }
    }
  }

  /** One connection. */
  final class Client {
    private final Connection connection;

    private Client(Connection connection) {
      this.connection = connection;
    }

    /** The rows of some statements as {@code a|b;c|d}, or {@code error} and the SQLSTATE. */
    String ask(String sql) {
      try {
        return rows(sql);
      } catch (SQLException e) {
        return "error " + e.getSQLState();
      }
    }

    void run(String sql) {
      assertDoesNotThrow(() -> rows(sql));
    }

    String message(String sql) {
      return assertThrows(SQLException.class, () -> rows(sql)).getMessage();
    }

    /** Sends statements, and returns when one of them waits for a lock. */
    CompletableFuture<String> waits(String sql) {
      String count =
          "SELECT metric_value FROM sys.metrics WHERE name = 'phenix.transactions.waiting'";
      String before = monitor.ask(count);
      CompletableFuture<String> answer =
          CompletableFuture.supplyAsync(() -> ask(sql), Thread::startVirtualThread);
      while (monitor.ask(count).equals(before)) {
        assertFalse(answer.isDone(), () -> "did not wait: " + answer.join());
      }
      return answer;
    }

    private String rows(String sql) throws SQLException {
      StringJoiner all = new StringJoiner(";");
      try (Statement statement = connection.createStatement()) {
        for (boolean more = statement.execute(sql);
            more || statement.getUpdateCount() >= 0;
            more = statement.getMoreResults()) {
          ResultSet rows = statement.getResultSet();
          while (more && rows.next()) {
            StringJoiner row = new StringJoiner("|");
            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
              row.add(rows.getString(i));
            }
            all.add(row.toString());
          }
        }
      }
      return all.toString();
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
