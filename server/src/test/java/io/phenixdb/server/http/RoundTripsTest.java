package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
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
  @ValueSource(booleans = {false, true})
  void aLongBatchReturnsItsKeysInOrderAndNamesItsFirstWrongRow(boolean embedded)
      throws SQLException {
    if (embedded) {
      connection.close();
      connection = DriverManager.getConnection("jdbc:phenix:mem:");
      createTable();
    }
    run("CREATE TABLE tag (id SERIAL PRIMARY KEY, name TEXT UNIQUE)");
    String insert = "INSERT INTO tag (name) VALUES (?)";
    List<String> names = IntStream.rangeClosed(1, 4098).mapToObj(Integer::toString).toList();
    try (PreparedStatement statement = batch(insert, names)) {
      statement.setFetchSize(10);
      int before = network.requests();
      assertEquals(
          Collections.nCopies(4098, 1), IntStream.of(statement.executeBatch()).boxed().toList());
      ResultSet keys = statement.getGeneratedKeys();
      for (String name : names) {
        assertTrue(keys.next());
        assertEquals(List.of(name, name), List.of(keys.getString(1), keys.getString(2)));
      }
      assertFalse(keys.next());
      assertEquals(embedded ? 0 : 1, network.requests() - before);
    }
    connection.setAutoCommit(false);
    try (PreparedStatement statement = batch(insert, List.of("a", "b", "c", "b", "e"))) {
      BatchUpdateException failure =
          assertThrows(BatchUpdateException.class, statement::executeBatch);
      assertEquals("23505", failure.getSQLState());
      assertArrayEquals(new int[] {1, 1, 1}, failure.getUpdateCounts());
    }
    assertEquals(List.of("a", "b", "c"), query("SELECT name FROM tag WHERE id > 4098 ORDER BY id"));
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
    run("CREATE TABLE tag (id SERIAL PRIMARY KEY, name TEXT)");
    try (PreparedStatement statement =
        batch("INSERT INTO tag (name) VALUES (?)", Collections.nCopies(5, name))) {
      assertArrayEquals(new int[] {1, 1, 1, 1, 1}, statement.executeBatch());
      assertEquals(List.of("1", "2", "3", "4", "5"), column(statement.getGeneratedKeys()));
    }
    assertTrue(connection.getAutoCommit());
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
  void aTransactionIsARequestForEachStatementAndOneForItsEnd() throws SQLException {
    PreparedStatement insert = connection.prepareStatement(INSERT);
    insert.setString(1, "a");
    int before = network.requests();
    assertTrue(connection.getAutoCommit());
    connection.setAutoCommit(false);
    assertFalse(connection.getAutoCommit());
    insert.executeUpdate();
    Savepoint savepoint = connection.setSavepoint();
    insert.executeUpdate();
    connection.rollback(savepoint);
    connection.releaseSavepoint(savepoint);
    insert.close();
    connection.commit();
    connection.setAutoCommit(true);
    assertEquals(6, network.requests() - before);
    run("INSERT INTO item (name) VALUES ('b')");
    assertEquals(2, committedItems());
  }

  private long committedItems() throws SQLException {
    try (Connection other = DriverManager.getConnection(server.jdbcUrl());
        ResultSet count = other.createStatement().executeQuery("SELECT count(*) FROM item")) {
      assertTrue(count.next());
      return count.getLong(1);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void switchingAutoCommitOnCommitsAtOnce(boolean begunBySql) throws SQLException {
    if (begunBySql) {
      run("BEGIN");
    } else {
      connection.setAutoCommit(false);
    }
    run("INSERT INTO item (name) VALUES ('a')");
    connection.setAutoCommit(false);
    assertEquals(0, committedItems());
    connection.setAutoCommit(true);
    assertEquals(1, committedItems());
  }

  @Test
  void autoCommitFollowsTheStatementsThatSetIt() throws SQLException {
    run("SET autocommit = off");
    assertFalse(connection.getAutoCommit());
    run("INSERT INTO item (name, parent) VALUES ('a', 99)");
    assertEquals(
        "23503",
        assertThrows(SQLException.class, () -> connection.setAutoCommit(true)).getSQLState());
    assertEquals(List.of(connection.getAutoCommit() ? "on" : "off"), query("SHOW autocommit"));
  }

  @Test
  void aReleasedSavepointDoesNotStandForALaterOne() throws SQLException {
    connection.setAutoCommit(false);
    Savepoint outer = connection.setSavepoint();
    Savepoint released = connection.setSavepoint();
    connection.releaseSavepoint(released);
    run("INSERT INTO item (name) VALUES ('a')");
    Savepoint later = connection.setSavepoint();
    run("INSERT INTO item (name) VALUES ('b')");
    assertEquals(
        "3B001",
        assertThrows(SQLException.class, () -> connection.rollback(released)).getSQLState());
    connection.rollback(later);
    assertEquals(List.of("a"), query("SELECT name FROM item"));
    connection.rollback(outer);
    assertEquals(List.of(), query("SELECT name FROM item"));
  }

  @Test
  void theBuiltInTypesOfColumnsAreReadOnce() throws SQLException {
    DatabaseMetaData metadata = connection.getMetaData();
    assertEquals(3, column(metadata.getColumns(null, null, "item", null)).size());
    int before = network.requests();
    assertEquals(3, column(metadata.getColumns(null, null, "item", null)).size());
    assertEquals(2, network.requests() - before);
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
