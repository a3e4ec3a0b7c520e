package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A connection that a pool gives to the next user does not pair that user's reads with the last.
 */
class PooledLearningTest {
  private static final String USED =
      "SELECT string_agg(destination_key || ':' || times_used, ' ' ORDER BY destination_key) FROM sys.learned_edges";

  @Test
  void inProcess(@TempDir Path folder) throws SQLException {
    String url = "jdbc:phenix:" + folder.resolve("db");
    read(url, false);
    assertEquals("2:1 3:0 4:1", used(url), "closing the database has written the uses");
  }

  @Test
  void throughAServer() throws SQLException {
    for (boolean postgres : new boolean[] {false, true}) {
      try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
          PhenixServer server =
              PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0))) {
        String url =
            postgres
                ? "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/memory?user=phenix"
                : server.jdbcUrl();
        read(url, postgres);
        database.engine().learnFromReads();
        assertEquals("2:1 3:0 4:1", used(url), url);
      }
    }
  }

  /** PostgreSQL's driver does not tell of a pool, so its users reset the session. */
  private static void read(String url, boolean resets) throws SQLException {
    HikariConfig config = new HikariConfig();
    config.setJdbcUrl(url);
    config.setMaximumPoolSize(1);
    try (HikariDataSource pool = new HikariDataSource(config)) {
      try (Connection connection = pool.getConnection()) {
        run(connection, "CREATE TABLE note (id INT PRIMARY KEY, body TEXT)");
        run(connection, "CREATE TABLE link (a INT, b INT)");
        run(connection, "INSERT INTO note SELECT n, 'text' FROM generate_series(1, 4) AS n");
        run(connection, "INSERT INTO link VALUES (1, 2), (1, 3), (1, 4)");
        run(
            connection,
            "CREATE PROPERTY GRAPH g VERTEX TABLES (note) EDGE TABLES (link SOURCE KEY (a) REFERENCES note DESTINATION KEY (b) REFERENCES note WITH (PROBABILITY LEARNED))");
        read(connection, 1);
        read(connection, 2);
      }
      for (int note : new int[] {3, 1, 4}) {
        try (Connection connection = pool.getConnection()) {
          if (resets) {
            run(connection, "DISCARD ALL");
          }
          if (note != 3) {
            connection.setAutoCommit(false);
            run(connection, "SET LOCAL learning_context = 'chat'");
          }
          read(connection, note);
          connection.setAutoCommit(true);
        }
      }
    }
  }

  private static void read(Connection connection, int note) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT body FROM note WHERE id = ?")) {
      query.setInt(1, note);
      try (ResultSet row = query.executeQuery()) {
        row.next();
        assertEquals(1, row.getMetaData().getColumnCount());
        assertEquals("text", row.getString(1));
      }
    }
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String used(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(USED)) {
      row.next();
      return row.getString(1);
    }
  }
}
