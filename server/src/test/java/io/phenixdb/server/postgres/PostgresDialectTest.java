package io.phenixdb.server.postgres;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;
import org.xml.sax.InputSource;

/** Errors, plans and overloads are PostgreSQL's with each driver that has its dialect. */
@Tag("long")
class PostgresDialectTest {
  private static final String EMBEDDED = "jdbc:postgresql:/phenix:mem:";

  private final RunningServer server = RunningServer.start();

  @AfterEach
  void stop() {
    server.close();
  }

  private Connection connect(String driver) throws SQLException {
    Connection connection =
        switch (driver) {
          case "pgjdbc" -> server.connect();
          case "remote" ->
              DriverManager.getConnection(server.server().jdbcUrl() + "?compatibility=postgresql");
          default -> DriverManager.getConnection(EMBEDDED);
        };
    run(
        connection,
        "CREATE TABLE member (id INT PRIMARY KEY, boss INT REFERENCES member DEFERRABLE INITIALLY DEFERRED, age INT)",
        "INSERT INTO member VALUES (1, 1, 30), (2, 1, 30)");
    return connection;
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  private static String ask(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      ResultSet rows = statement.executeQuery();
      assertTrue(rows.next());
      return rows.getString(1);
    }
  }

  private static String failure(Connection connection, String... statements) {
    return assertThrows(SQLException.class, () -> run(connection, statements)).getMessage();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "remote", "embedded"})
  void messagesHaveDetailsAndHints(String driver) throws SQLException {
    try (Connection connection = connect(driver)) {
      assertEquals(
          "ERROR: duplicate key value violates unique constraint \"member_pkey\"\n  Detail: Key (id)=(1) already exists.",
          failure(connection, "INSERT INTO member VALUES (1)"));
      assertEquals(
          "ERROR: could not create unique index \"once\"\n  Detail: Key (age)=(30) is duplicated.",
          failure(connection, "CREATE UNIQUE INDEX once ON member (age)"));
      assertEquals(
          "ERROR: check constraint \"old\" of relation \"member\" is violated by some row",
          failure(connection, "ALTER TABLE member ADD CONSTRAINT old CHECK (age > 60)"));
      assertEquals(
          "ERROR: m\n  Detail: d\n  Hint: h",
          failure(connection, "DO $$ BEGIN RAISE 'm' USING DETAIL = 'd', HINT = 'h'; END $$"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "remote", "embedded"})
  void aFailedCommitShowsValuesOnlyIfItsRoleMayReadThem(String driver) throws SQLException {
    try (Connection connection = connect(driver)) {
      run(connection, "CREATE ROLE clerk", "GRANT INSERT ON member TO clerk");
      connection.setAutoCommit(false);
      for (String role : List.of("NONE", "clerk")) {
        run(connection, "SET LOCAL ROLE " + role, "INSERT INTO member VALUES (3, 9)");
        assertEquals(
            "  Detail: Key "
                + (role.equals("clerk") ? "" : "(boss)=(9) ")
                + "is not present in table \"member\".",
            assertThrows(SQLException.class, connection::commit)
                .getMessage()
                .lines()
                .toList()
                .getLast());
      }
    }
  }

  private static ServerErrorMessage fields(Executable action) {
    Throwable error = assertThrows(SQLException.class, action);
    while (!(error instanceof PSQLException)) {
      error = requireNonNull(error.getCause());
    }
    return requireNonNull(((PSQLException) error).getServerErrorMessage());
  }

  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "remote", "embedded"})
  void errorsHaveEachField(String driver) throws SQLException {
    try (Connection connection = connect(driver);
        PreparedStatement batch =
            connection.prepareStatement("INSERT INTO member (id) VALUES (?)")) {
      batch.setInt(1, 1);
      batch.addBatch();
      ServerErrorMessage duplicate = fields(batch::executeBatch);
      assertEquals(
          List.of("member", "member_pkey", "Key (id)=(1) already exists."),
          List.of(duplicate.getTable(), duplicate.getConstraint(), duplicate.getDetail()));
      run(connection, "CREATE DOMAIN amount AS INT CONSTRAINT positive CHECK (VALUE > 0)");
      ServerErrorMessage error = fields(() -> run(connection, "SELECT 0::amount"));
      assertEquals(
          List.of("public", "amount", "positive"),
          List.of(error.getSchema(), error.getDatatype(), error.getConstraint()));
      assertNull(error.getTable());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "remote", "embedded"})
  void theTypeOfAParameterChoosesTheOverload(String driver) throws SQLException {
    try (Connection connection = connect(driver)) {
      String sql = "SELECT substring('room 42b' FROM ?)";
      assertEquals(
          List.of("4", "42", "m 42b"),
          List.of(
              ask(connection, sql, "4"), ask(connection, sql, "[0-9]+"), ask(connection, sql, 4)));
      assertEquals("42", ask(connection, "SELECT substring('room 42b', ?)", "[0-9]+"));
      assertEquals(
          "oo", ask(connection, "SELECT substring('room' FROM ? FOR ?)", "r#\"o+#\"m", "#"));
      sql = "SELECT regexp_replace('aaa', 'a', 'b', ?)";
      assertEquals(
          List.of("bbb", "aba"), List.of(ask(connection, sql, "g"), ask(connection, sql, 2)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pgjdbc", "remote", "embedded"})
  void plansHaveTheKeysThatConsolesDraw(String driver) throws Exception {
    String query = " SELECT count(*) FROM member WHERE age < 40";
    try (Connection connection = connect(driver);
        Statement statement = connection.createStatement()) {
      ResultSet rows = statement.executeQuery("EXPLAIN (FORMAT XML, ANALYSE, COSTS)" + query);
      assertTrue(rows.next());
      assertEquals(
          "2 member",
          XPathFactory.newInstance()
              .newXPath()
              .evaluate(
                  "concat(//*[*[1] = 'Seq Scan']/*[local-name() = 'Actual-Rows'], ' ', //*[local-name() = 'Relation-Name'])",
                  new InputSource(new StringReader(rows.getSQLXML("QUERY PLAN").getString()))));
      assertEquals(
          "Aggregate",
          ask(
              connection,
              "SELECT CAST(? AS JSONB) -> 0 -> 'Plan' ->> 'Node Type'",
              ask(connection, "EXPLAIN (FORMAT JSON)" + query)));
      String yaml = ask(connection, "EXPLAIN (FORMAT YAML)" + query);
      assertTrue(
          yaml.startsWith("- Plan:\n    Node Type: \"Aggregate\"\n")
              && yaml.contains("\n    Plans:\n      - Node Type: "),
          yaml);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"remote", "embedded"})
  void theUrlAndTheDriversNameArePostgresOnes(String driver) throws SQLException {
    try (Connection connection = connect(driver)) {
      DatabaseMetaData metadata = connection.getMetaData();
      assertEquals("PostgreSQL JDBC Driver", metadata.getDriverName());
      assertTrue(metadata.getURL().startsWith("jdbc:postgresql:"));
      assertFalse(new org.postgresql.Driver().acceptsURL(metadata.getURL()));
      try (Connection again = DriverManager.getConnection(metadata.getURL())) {
        assertEquals("public", again.getSchema());
      }
      assertFalse(
          DriverManager.getDriver(EMBEDDED).acceptsURL("jdbc:postgresql://localhost/phenix"));
    }
  }
}
