package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Statements that PostgreSQL refuses and release 7e9813f1 ran get one warning in that dialect. */
@Tag("long")
@Tag("required")
@ParameterizedClass
@ValueSource(booleans = {true, false})
class AcceptedInputTest {
  private static final String REPEATABLE =
      """
      SELECT 10k => "k" directly after a number
      SELECT (SELECT 1e) + 1 => "e" directly after a number
      EXPLAIN SELECT 10k => directly after a number
      SELECT jsonb_build_object(t, 2) FROM t => the text of a row
      SELECT greatest(a, 'abc') FROM t => as strings
      SELECT s FROM t WHERE a = 1 AND least(1, 'abc') = '1' => as strings
      INSERT INTO grids SELECT * FROM json_populate_record(NULL::grid, '{"m": [[1, 2], [3]]}') => dimensions
      MERGE INTO t USING (SELECT 2 AS n) x ON a = n WHEN NOT MATCHED THEN INSERT VALUES (n, t.s) => NULL
      ALTER TABLE t ALTER a SET DEFAULT 'one' => 'one'
      """;
  private static final String ONCE =
      """
      ALTER TABLE t ADD COLUMN d DATE, ALTER d SET DEFAULT 'never' => 'never'
      CREATE DOMAIN amount AS INT DEFAULT 'one' => 'one'
      CREATE TABLE c (a INT, b INT GENERATED ALWAYS AS (a) STORED REFERENCES t ON DELETE SET NULL) => generated
      """;

  private final boolean postgresPort;
  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final PhenixServer server =
      PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));

  AcceptedInputTest(boolean postgresPort) {
    this.postgresPort = postgresPort;
  }

  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        postgresPort
            ? "jdbc:postgresql://127.0.0.1:" + server.postgresPort() + "/memory?user=tester"
            : server.jdbcUrl() + "?compatibility=postgresql");
  }

  @BeforeEach
  void createTables() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (a INT PRIMARY KEY, s TEXT)");
      statement.execute("INSERT INTO t VALUES (1, 'aa')");
      statement.execute("CREATE TYPE grid AS (m INT[][])");
      statement.execute("CREATE TABLE grids OF grid");
    }
  }

  @AfterEach
  void stop() {
    server.close();
    database.close();
  }

  private static void assertWarned(Statement statement, String words, String sql)
      throws SQLException {
    SQLWarning warning = statement.getWarnings();
    assertNotNull(warning, sql);
    assertTrue(warning.getMessage().contains(words), sql + ": " + warning.getMessage());
    assertEquals("01000", warning.getSQLState(), sql);
  }

  private void runAll(String lines, int times) throws SQLException {
    try (Connection connection = connect()) {
      for (String line : lines.lines().toList()) {
        String[] parts = line.split(" => ");
        try (PreparedStatement statement = connection.prepareStatement(parts[0])) {
          for (int i = 0; i < times; i++) {
            statement.execute();
            assertWarned(statement, parts[1], parts[0]);
          }
        }
      }
    }
  }

  @Test
  void eachExecutionWarnsAlsoIfItsPlanIsCached() throws SQLException {
    String queries = REPEATABLE.substring(0, REPEATABLE.indexOf("ALTER TABLE"));
    runAll(queries, 2);
    runAll(REPEATABLE, 2);
    runAll(ONCE, 1);
  }

  @Test
  void aSharedPlanWarnsOnlyOfTheLiteralsThatDeserveIt() throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      int id = 0;
      for (String text : new String[] {"1", "2", "3", "abc", "abc", "4"}) {
        String sql = "SELECT greatest(a, '%s') FROM t WHERE a < %d".formatted(text, ++id);
        statement.execute(sql);
        if (text.equals("abc")) {
          assertWarned(statement, "as strings", sql);
        } else {
          assertNull(statement.getWarnings(), sql);
        }
        assertEquals(id + "", answer(statement, "SELECT " + id + "k"));
        assertWarned(statement, "alias", "k");
      }
    }
  }
}
