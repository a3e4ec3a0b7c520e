package io.phenixdb.server.postgres;

import static io.phenixdb.server.postgres.WireClient.state;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.Transaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Who gets in by PostgreSQL's protocol, and with which rights. */
class PostgresLoginTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
    server.run(
        "CREATE USER alice PASSWORD 'wonderländ'",
        "CREATE USER early PASSWORD 'an old one'",
        "CREATE ROLE nobody",
        "CREATE TABLE t (id INT, owner TEXT)",
        "INSERT INTO t VALUES (1, 'alice'), (2, 'bob')",
        "CREATE POLICY own ON t USING (owner = CURRENT_USER)",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "GRANT SELECT ON t TO alice");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String refused(String user, String password) {
    return assertThrows(
            SQLException.class, () -> server.connect("user", user, "password", password).close())
        .getSQLState();
  }

  @Test
  void thePasswordDecidesAndRightsHold() throws SQLException {
    try (Connection connection = server.connect("user", "alice", "password", "wonderländ");
        var statement = connection.createStatement()) {
      ResultSet rows = statement.executeQuery("SELECT id FROM t");
      assertTrue(rows.next());
      assertEquals(1, rows.getInt(1));
      assertTrue(!rows.next(), "policies hold");
      assertEquals(
          "42501",
          assertThrows(SQLException.class, () -> statement.execute("DELETE FROM t")).getSQLState());
    }
    assertEquals("28P01", refused("alice", "wrong"));
    assertEquals("28P01", refused("unknown", "wrong"));
    assertEquals("28P01", refused("nobody", "wrong"));
  }

  @Test
  void aPasswordOfAnEarlierReleaseIsAskedForAsItIs() throws SQLException {
    RoleDefinition role = server.database().engine().catalog().access().role("early");
    String verifier = role.password();
    RoleDefinition stored =
        new RoleDefinition(
            role.name(),
            true,
            false,
            false,
            verifier.substring(0, verifier.indexOf("$SCRAM")),
            role.memberOf());
    try (Transaction transaction =
        server.database().engine().begin(IsolationLevel.SNAPSHOT, false)) {
      transaction.change(new CatalogChange.PutRole(stored));
      transaction.commit();
    }
    server.connect("user", "early", "password", "an old one").close();
    assertEquals("28P01", refused("early", "another"));
  }

  @Test
  void aDatabaseThatIsNotThereIsRefused() throws IOException {
    try (WireClient client = new WireClient(server.port())) {
      assertEquals("28000", state(client.begin("database", "memory")), "no user");
    }
    try (RunningServer open = RunningServer.start();
        WireClient client = new WireClient(open.port())) {
      assertEquals("3D000", state(client.begin("user", "me", "database", "elsewhere")));
    }
  }

  @Test
  void settingsThatComeWithTheLoginHold() throws SQLException {
    try (Connection connection =
            server.connect(
                "user", "alice", "password", "wonderländ", "options", "-c statement_timeout=4321");
        var statement = connection.createStatement()) {
      ResultSet rows = statement.executeQuery("SHOW statement_timeout");
      assertTrue(rows.next());
      assertEquals("4321ms", rows.getString(1));
    }
  }

  @Test
  void moreConnectionsThanAllowedAreRefused() throws Exception {
    try (RunningServer small =
        RunningServer.start(options ->
            options.withLimits(new io.phenixdb.server.http.ServerLimits(2, 10, 10, 0, 0)))) {
      List<Connection> open = List.of(small.connect(), small.connect());
      assertEquals("53300", assertThrows(SQLException.class, small::connect).getSQLState());
      for (Connection connection : open) {
        connection.close();
      }
    }
  }
}
