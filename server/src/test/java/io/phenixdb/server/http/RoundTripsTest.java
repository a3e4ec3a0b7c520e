package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the requests of the thin driver, and checks what combining them must not change. */
@Tag("long")
class RoundTripsTest {
  private static final String INSERT = "INSERT INTO item (name) VALUES (?)";

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final PhenixServer server = PhenixServer.start(database, ServerOptions.onLoopback(0));
  private StallingProxy network;
  private Connection connection;

  @BeforeEach
  void connect() throws IOException, SQLException {
    network = new StallingProxy(server.port());
    connection = DriverManager.getConnection(network.jdbcUrl());
    createTable();
  }

  private void createTable() throws SQLException {
    run(
        "CREATE TABLE item (id SERIAL PRIMARY KEY, name TEXT NOT NULL, parent INT REFERENCES item INITIALLY DEFERRED)");
  }

  @AfterEach
  void close() throws IOException, SQLException {
    connection.close();
    network.close();
    server.close();
    database.close();
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static List<String> column(ResultSet rows) throws SQLException {
    List<String> values = new ArrayList<>();
    while (rows.next()) {
      values.add(rows.getString(1));
    }
    return values;
  }

  private List<String> query(String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      return column(statement.executeQuery());
    }
  }

  private PreparedStatement batch(String sql, List<?> values) throws SQLException {
    PreparedStatement statement = connection.prepareStatement(sql, new String[] {"id", "name"});
    for (Object value : values) {
      statement.setObject(1, value);
      statement.addBatch();
    }
    return statement;
  }

  @Test
  void aBatchWithGeneratedKeysIsOneRequest() throws SQLException {
    try (PreparedStatement statement = batch(INSERT, List.of("a", "b", "c"))) {
      int before = network.requests();
      assertArrayEquals(new int[] {1, 1, 1}, statement.executeBatch());
      assertEquals(List.of("1", "2", "3"), column(statement.getGeneratedKeys()));
      assertEquals(1, network.requests() - before);
    }
    assertTrue(connection.getAutoCommit());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3_000_000})
  void aBatchIsOneTransactionHoweverLongItsKeysAre(int length) throws SQLException {
    String name = "x".repeat(length);
    try (PreparedStatement statement = batch(INSERT, Arrays.asList(name, name, name, null))) {
      BatchUpdateException failure =
          assertThrows(BatchUpdateException.class, statement::executeBatch);
      assertEquals("23502", failure.getSQLState());
      assertArrayEquals(new int[] {1, 1, 1}, failure.getUpdateCounts());
    }
    try (PreparedStatement statement = batch(INSERT, List.of(name, name, name))) {
      statement.executeBatch();
      assertEquals(3, column(statement.getGeneratedKeys()).size());
    }
    assertTrue(connection.getAutoCommit());
    assertEquals(List.of("3"), query("SELECT count(*) FROM item"));
  }

  @Test
  void theKeysOfOneExecutionMayTakeSeveralFrames() throws SQLException {
    try (PreparedStatement statement =
        batch("INSERT INTO item (name) SELECT 'n' FROM generate_series(1, ?)", List.of(5, 1, 5))) {
      statement.setFetchSize(2);
      assertArrayEquals(new int[] {5, 1, 5}, statement.executeBatch());
      assertEquals(11, column(statement.getGeneratedKeys()).size());
    }
    assertTrue(connection.getAutoCommit());
  }

  @Test
  void aBatchWhoseCommitFailsLeavesAutoCommitOn() throws SQLException {
    try (PreparedStatement statement =
        batch("INSERT INTO item (name, parent) VALUES ('n', ?)", List.of(1, 99))) {
      assertEquals(
          "23503", assertThrows(SQLException.class, statement::executeBatch).getSQLState());
    }
    assertTrue(connection.getAutoCommit());
    assertEquals(List.of(), query("SELECT id FROM item"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBatchDoesNotCommitATransactionThatBeginHasOpened(boolean embedded) throws SQLException {
    if (embedded) {
      connection.close();
      connection = DriverManager.getConnection("jdbc:phenix:mem:");
      createTable();
    }
    run("BEGIN");
    try (PreparedStatement statement = batch(INSERT, List.of("a", "b"))) {
      statement.executeBatch();
    }
    run("ROLLBACK");
    assertEquals(List.of(), query("SELECT id FROM item"));
  }

  @Test
  void aKnownTextIsPreparedExecutedAndClosedInOneRequest() throws SQLException {
    run("INSERT INTO item (name) VALUES ('a'), ('b')");
    String sql = "SELECT name FROM item WHERE id = ? AND now() > ?";
    assertEquals(List.of("a"), query(sql, 1, new Timestamp(0)));
    int before = network.requests();
    assertEquals(List.of("b"), query(sql, 2, new Timestamp(0)));
    assertEquals(1, network.requests() - before);
  }

  @Test
  void aKnownTextFollowsChangedDefinitions() throws SQLException {
    String sql = "SELECT v FROM moment WHERE v = ?";
    Timestamp noon = Timestamp.valueOf("2024-03-01 12:00:00");
    run("CREATE TABLE moment AS SELECT DATE '2024-03-01' AS v");
    var _ = query(sql, noon);
    run("DROP TABLE moment");
    assertEquals("42P01", assertThrows(SQLException.class, () -> query(sql, noon)).getSQLState());
    run("CREATE TABLE moment AS SELECT TIME '12:00' AS v");
    assertEquals(List.of("12:00:00"), query(sql, noon));
    run("ALTER TABLE moment ALTER v TYPE INT USING 1");
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      assertEquals(java.sql.Types.INTEGER, statement.getMetaData().getColumnType(1));
    }
  }

  @Test
  void aKnownTextMayReturnSeveralFramesAndRunAgain() throws SQLException {
    String sql = "SELECT g FROM generate_series(1, ?) g";
    assertEquals(List.of("1"), query(sql, 1));
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setFetchSize(2);
      statement.setInt(1, 5);
      ResultSet rows = statement.executeQuery();
      assertEquals(1, statement.getParameterMetaData().getParameterCount());
      assertEquals(List.of("1", "2", "3", "4", "5"), column(rows));
      assertEquals(5, column(statement.executeQuery()).size());
    }
  }
}
