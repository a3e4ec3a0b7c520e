package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The user of a session is a role, and only known users with CONNECT get a session. */
class SessionUsersTest {
  @TempDir private Path folder;
  private Database database;
  private PhenixServer server;

  enum Port {
    EMBEDDED,
    DRIVER,
    POSTGRES
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
      database.close();
      server = null;
    }
  }

  private Connection connect(Port port, String user) throws SQLException {
    return connect(port, "db", user, "");
  }

  private Connection connect(Port port, String name, String user, String password)
      throws SQLException {
    if (port != Port.EMBEDDED && server == null) {
      database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("db")));
      server = PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
    }
    String url =
        switch (port) {
          case EMBEDDED -> "jdbc:phenix:" + folder.resolve(name);
          case DRIVER -> server.jdbcUrl();
          case POSTGRES -> "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/" + name;
        };
    return DriverManager.getConnection(url, user, password);
  }

  private void run(Port port, String user, String... statements) throws SQLException {
    try (Connection connection = connect(port, user)) {
      Answers.run(connection, statements);
    }
  }

  private static String one(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT (" + sql + ")::text")) {
      rows.next();
      return rows.getString(1);
    }
  }

  private static void refused(String state, Executable work) {
    assertEquals(state, assertThrows(SQLException.class, work).getSQLState());
  }

  @ParameterizedTest
  @EnumSource
  void theUserOfANewDatabaseIsARole(Port port) throws SQLException {
    for (String user : port == Port.POSTGRES ? List.of("sa", "phenix") : List.of("sa", "")) {
      String name = user.isEmpty() ? "phenix" : user;
      try (Connection connection = connect(port, user)) {
        Answers.run(
            connection,
            "SET ROLE '" + name + "'",
            "SET SESSION AUTHORIZATION " + name,
            "CREATE TABLE t (i INT)",
            "ALTER TABLE t OWNER TO " + name,
            "GRANT ALL ON t TO " + name);
        assertEquals(name + name, one(connection, "current_user || session_user"));
        assertEquals(
            name, one(connection, "SELECT tableowner FROM pg_tables WHERE tablename = 't'"));
        assertEquals(
            "true",
            one(
                connection,
                """
                SELECT rolsuper AND has_table_privilege(oid, 't', 'SELECT')
                  AND pg_has_role(rolname, 'USAGE') AND oid = current_user::regrole
                FROM pg_roles WHERE rolname = current_user\
                """));
        refused("42704", () -> Answers.run(connection, "SET ROLE nobody"));
        Answers.run(connection, "DROP TABLE t");
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void theFirstUserShutsOutUnknownNamesButNotItsCreator(Port port) throws SQLException {
    run(
        port,
        "sa",
        "CREATE ROLE readers",
        "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO readers",
        "CREATE USER app IN ROLE readers");
    stop();
    refused("28000", () -> run(port, "App"));
    run(port, "sa", "CREATE TABLE t (i INT)");
    run(port, "app", "SELECT * FROM t");
    refused("42501", () -> run(port, "app", "SET ROLE sa"));
    refused("42501", () -> run(port, "app", "SET ROLE phenix"));
    refused("42501", () -> run(port, "app", "ALTER USER phenix PASSWORD 'mine'"));

    run(
        port,
        "sa",
        "ALTER USER app PASSWORD 'secret'",
        "DROP OWNED BY readers",
        "DROP ROLE app, readers");
    run(port, "sa", "DROP TABLE t");
  }

  @ParameterizedTest
  @EnumSource
  void theBootstrapSuperuserOfAnUnnamedSessionCanStillConnect(Port port) throws SQLException {
    run(port, port == Port.POSTGRES ? "phenix" : "", "CREATE USER app");
    refused("28000", () -> run(port, "postgres"));
    run(port, "phenix", "CREATE USER postgres SUPERUSER");
    run(port, "postgres", "CREATE TABLE t (i INT)");
  }

  @Test
  void theUserCanGetAPasswordAPolicyAndMembers() throws SQLException {
    run(
        Port.POSTGRES,
        "postgres",
        "CREATE TABLE t (i INT)",
        "BEGIN",
        "CREATE POLICY own ON t TO CURRENT_USER USING (true)",
        "ROLLBACK",
        "CREATE ROLE helpers IN ROLE postgres",
        "ALTER USER postgres PASSWORD 'secret'");
    refused("28P01", () -> connect(Port.POSTGRES, "db", "postgres", "wrong").close());
    try (Connection connection = connect(Port.POSTGRES, "db", "postgres", "secret")) {
      assertEquals(
          "postgres", one(connection, "SELECT tableowner FROM pg_tables WHERE tablename = 't'"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void connectAndTemporaryAreRevokedAndGranted(Port port) throws SQLException {
    run(
        port,
        "sa",
        "CREATE ROLE staff",
        "CREATE USER ann IN ROLE staff",
        "CREATE USER bob",
        "REVOKE ALL ON DATABASE db FROM PUBLIC",
        "GRANT CONNECT ON DATABASE db TO staff");
    stop();
    refused("42501", () -> run(port, "bob"));
    refused("42501", () -> run(port, "ann", "CREATE TEMP TABLE scratch (i INT)"));
    refused("42501", () -> run(port, "ann", "GRANT CONNECT ON DATABASE db TO bob"));
    try (Connection connection = connect(port, "ann")) {
      assertEquals("false", one(connection, "has_database_privilege('bob', 'db', 'CONNECT')"));
      assertEquals(
          "sa=CTc/sa staff=c/sa",
          one(connection, "SELECT array_to_string(datacl, ' ') FROM pg_database"));
    }
    run(port, "sa", "GRANT ALL ON DATABASE db TO bob", "DROP OWNED BY staff");
    run(port, "bob", "CREATE TEMP TABLE scratch (i INT)");
    refused("42501", () -> run(port, "ann"));
    run(port, "sa", "GRANT CONNECT ON DATABASE db TO PUBLIC");
    run(port, "ann", "SELECT 1");
  }

  @Test
  void connectOnAnotherDatabaseChangesWithTheCommit() throws SQLException {
    Port port = Port.POSTGRES;
    String revoke = "REVOKE CONNECT ON DATABASE shop FROM PUBLIC";
    run(port, "sa", "CREATE USER ann", "CREATE USER own", "CREATE DATABASE shop OWNER own");
    run(port, "sa", "BEGIN", revoke, "ROLLBACK");
    connect(port, "shop", "ann", "").close();
    run(
        port,
        "sa",
        "BEGIN",
        revoke,
        "CREATE USER bob",
        "GRANT CONNECT ON DATABASE shop TO bob",
        "COMMIT");
    stop();
    refused("42501", () -> connect(port, "shop", "ann", "").close());
    connect(port, "shop", "bob", "").close();
    connect(port, "shop", "own", "").close();
    run(port, "sa", "CREATE DATABASE copy TEMPLATE shop");
    connect(port, "copy", "ann", "").close();
  }

  @Test
  void connectIsInBackupsAndDumps() throws SQLException {
    String backup = "'" + folder.resolve("backup") + "'";
    try (Connection source = connect(Port.EMBEDDED, "");
        Connection loaded = connect(Port.EMBEDDED, "loaded", "", "")) {
      Answers.run(
          source,
          "CREATE USER ann",
          "CREATE USER bob",
          "REVOKE CONNECT ON DATABASE db FROM PUBLIC",
          "GRANT CONNECT ON DATABASE db TO ann",
          "BACKUP DATABASE TO " + backup,
          "RESTORE DATABASE FROM " + backup + " TO '" + folder.resolve("restored") + "'");
      Answers.run(
          loaded,
          one(source, "SELECT string_agg(statement, ';' ORDER BY step) FROM sys.dump")
              .split(";", -1));
    }
    for (String name : List.of("loaded", "restored")) {
      connect(Port.EMBEDDED, name, "ann", "").close();
      refused("42501", () -> connect(Port.EMBEDDED, name, "bob", "").close());
    }
  }
}
