package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import org.apache.calcite.avatica.remote.AvaticaHttpClientImpl;
import org.apache.calcite.avatica.remote.Driver;
import org.junit.jupiter.api.Test;

/** Which connections the server closes when their clients are silent. */
class IdleConnectionsTest {
  private static String value(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getString(1);
    }
  }

  private static Connection stockClient(PhenixServer server) throws SQLException {
    String url =
        "jdbc:avatica:remote:url=%s/;serialization=protobuf;httpclient_impl=%s"
            .formatted(server.httpUrl(), AvaticaHttpClientImpl.class.getName());
    return new Driver().connect(url, new Properties());
  }

  @Test
  void byDefaultOnlyAClientThatMayBeGoneAndHoldsNoLockIsClosed() throws SQLException {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
        Connection alive = DriverManager.getConnection(server.jdbcUrl());
        Connection holder = stockClient(server);
        Connection silent = stockClient(server);
        Statement statement = alive.createStatement()) {
      assertEquals("0", value(alive, "SHOW idle_minutes"));
      assertEquals("true", value(holder, "SELECT pg_try_advisory_lock(5)"));
      assertEquals("1", value(silent, "SELECT 1"));
      server.expireIdle(Duration.ZERO);
      assertEquals(2, server.connectionCount());
      assertEquals("f", value(alive, "SELECT pg_try_advisory_lock(5)"));

      statement.execute("ALTER SYSTEM SET idle_minutes = 1");
      server.expireIdle(Duration.ZERO);
      assertEquals(0, server.connectionCount());
    }
  }
}
