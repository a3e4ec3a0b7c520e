package io.phenixdb.sqltests.rollout;

import static io.phenixdb.sqltests.rollout.TwoDatabases.awaitShadows;
import static io.phenixdb.sqltests.rollout.TwoDatabases.column;
import static io.phenixdb.sqltests.rollout.TwoDatabases.counter;
import static io.phenixdb.sqltests.rollout.TwoDatabases.rollout;
import static io.phenixdb.sqltests.rollout.TwoDatabases.run;
import static io.phenixdb.sqltests.rollout.TwoDatabases.side;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.phenixdb.integrations.testing.TestMariaDb;
import io.phenixdb.jdbc.rollout.RolloutMXBean;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.Calendar;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RolloutTest {
  private static final String NAMES = "SELECT name FROM item ORDER BY id";

  private final TwoDatabases databases = new TwoDatabases("jdbc:h2:mem:" + UUID.randomUUID());

  RolloutTest() throws SQLException {}

  @AfterEach
  void close() throws SQLException {
    databases.close();
  }

  @Test
  void jmxChangesThePercentageForThePreparedStatementsOfAPool() throws Exception {
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(databases.url(""));
      pool.setMaximumPoolSize(2);
      try (Connection first = pool.getConnection();
          Connection second = pool.getConnection();
          PreparedStatement query = first.prepareStatement("SELECT name FROM side WHERE 1 = ?")) {
        query.setInt(1, 1);
        assertEquals("old", column(query.executeQuery()));
        ManagementFactory.getPlatformMBeanServer()
            .setAttribute(objectName(), new Attribute("ReadPercent", 100.0));
        assertEquals("new", column(query.executeQuery()));
        assertEquals("new", side(second));
        rollout(first).setReadPercent(25);
        int fromNew = 0;
        for (int i = 0; i < 1_000; i++) {
          fromNew += column(query.executeQuery()).equals("new") ? 1 : 0;
        }
        assertEquals(250, fromNew, 100);
        assertThrows(IllegalArgumentException.class, () -> rollout(first).setReadPercent(-1));
        assertThrows(SQLException.class, () -> databases.connect("readPercent=5"));
      }
    }
  }

  private ObjectName objectName() throws JMException {
    return new ObjectName("io.phenixdb:type=Rollout,name=" + databases.name);
  }

  @Test
  void onlyReadOnlyTransactionsLeaveTheOldDatabase() throws SQLException {
    try (Connection connection = databases.connect("readPercent=100")) {
      assertEquals("old", column(connection, "SELECT name FROM side FOR UPDATE"));
      run(connection, "BEGIN");
      assertEquals("old", side(connection));
      run(connection, "COMMIT");
      assertEquals("new", side(connection));
      connection.setAutoCommit(false);
      run(connection, "INSERT INTO item (name) VALUES ('a')");
      assertEquals("a", column(connection, NAMES));
      connection.commit();
      assertEquals("", column(databases.newDatabase, NAMES));
      connection.setReadOnly(true);
      assertEquals("new", side(connection));
      rollout(connection).setReadPercent(0);
      assertEquals("new", side(connection));
      connection.commit();
      assertEquals("old", side(connection));
    }
  }

  @Test
  void nestedBuffersAndCalendarsAreCopiedWhenTheyAreBound() throws SQLException {
    try (Connection connection = databases.connect("readPercent=100");
        PreparedStatement query =
            connection.prepareStatement(
                "SELECT CAST(CAST(? AS TIMESTAMP) AS VARCHAR) FROM side WHERE CAST(? AS VARBINARY ARRAY) = ARRAY[X'01']")) {
      Calendar calendar = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"), Locale.ROOT);
      byte[][] buffers = {{1}};
      query.setTimestamp(1, new Timestamp(0), calendar);
      query.setObject(2, buffers);
      calendar.setTimeZone(TimeZone.getTimeZone("UTC"));
      buffers[0][0] = 2;
      assertEquals("1970-01-01 09:00:00", column(query.executeQuery()));
    }
  }

  @Test
  void batchesStreamsKeysAndSavepointsReachBothDatabases() throws SQLException {
    try (Connection connection = databases.connect("writes=both");
        PreparedStatement insert =
            connection.prepareStatement(
                "INSERT INTO item (name, data) VALUES (?, ?)", Statement.RETURN_GENERATED_KEYS)) {
      connection.setAutoCommit(false);
      byte[] buffer = new byte[1];
      for (String name : List.of("a", "b")) {
        buffer[0]++;
        insert.setCharacterStream(1, new StringReader(name));
        insert.setBytes(2, buffer);
        insert.addBatch();
      }
      assertArrayEquals(new int[] {1, 1}, insert.executeBatch());
      Savepoint savepoint = connection.setSavepoint();
      run(connection, "DELETE FROM item");
      connection.rollback(savepoint);
      Clob clob = connection.createClob();
      clob.setString(1, "c");
      insert.setClob(1, clob);
      insert.setBinaryStream(2, new ByteArrayInputStream(new byte[] {1, 9}), 1);
      assertEquals(1, insert.executeUpdate());
      assertEquals("3", column(insert.getGeneratedKeys()));
      connection.commit();
      run(connection, "DELETE FROM item");
      connection.rollback();
      assertEquals(List.of(), rollout(connection).getDifferences());
    }
    databases.assertBoth("a,c", "SELECT name FROM item WHERE data = X'01' ORDER BY id");
  }

  @Test
  void aFailedSecondWriteLeavesTheFirstAndStopsReadsFromTheNewDatabase() throws SQLException {
    run(databases.newDatabase, "INSERT INTO item (id, name) VALUES (2, 'x')");
    try (Connection connection = databases.connect("writes=both;readPercent=100")) {
      RolloutMXBean rollout = rollout(connection);
      connection.setAutoCommit(false);
      run(connection, "INSERT INTO item (id, name) VALUES (2, 'b')");
      connection.rollback();
      assertFalse(rollout.isDiverged());
      run(connection, "INSERT INTO item (id, name) VALUES (1, 'a')");
      run(connection, "INSERT INTO item (id, name) VALUES (2, 'b')");
      run(connection, "INSERT INTO item (id, name) VALUES (3, 'c')");
      connection.setAutoCommit(true);
      assertEquals("a,b,c", column(connection, NAMES));
      assertEquals("x", column(databases.newDatabase, NAMES));
      assertTrue(rollout.getDifferences().get(0).detail().contains("23505"));
      rollout.resume();
      assertEquals("new", side(connection));
      run(connection, "UPDATE item SET name = 'z'");
      assertTrue(rollout.getDifferences().get(1).detail().contains("old 3, new 1"));
      assertEquals("old", side(connection));
    }
  }

  @Test
  void differentGeneratedKeysAreADivergence() throws SQLException {
    run(databases.newDatabase, "INSERT INTO item (name) VALUES ('x')");
    try (Connection connection = databases.connect("writes=both");
        Statement insert = connection.createStatement()) {
      insert.executeUpdate("INSERT INTO item (name) VALUES ('a')", Statement.RETURN_GENERATED_KEYS);
      assertEquals("1", column(insert.getGeneratedKeys()));
      assertTrue(rollout(connection).isDiverged());
    }
  }

  @Test
  void shadowsIgnoreTypesAndUnaskedOrderAndReportDifferences() throws Exception {
    run(databases.oldDatabase, "CREATE TABLE n (a SMALLINT, b REAL, c CHAR(3), d TIMESTAMP)");
    run(databases.newDatabase, "CREATE TABLE n (a BIGINT, b DECIMAL(5, 2), c TEXT, d TIMESTAMP)");
    String one = "(1, 0.1, 'x', TIMESTAMP '2024-01-02 03:04:05')";
    run(databases.oldDatabase, "INSERT INTO n VALUES " + one + ", (2, NULL, NULL, NULL)");
    run(databases.newDatabase, "INSERT INTO n VALUES (2, NULL, NULL, NULL), " + one);
    run(databases.oldDatabase, "CREATE TABLE absent (a INT)");
    try (Connection connection = databases.connect("shadowPercent=100");
        Statement statement = connection.createStatement()) {
      assertEquals("1,2", column(connection, "SELECT * FROM n"));
      assertEquals("2,1", column(connection, "SELECT a FROM n ORDER BY b"));
      assertTrue(statement.executeQuery("SELECT name FROM side WHERE name <> 'secret'").next());
      assertTrue(statement.executeQuery("SELECT a FROM n").next());
      assertEquals("", column(statement.executeQuery("SELECT * FROM absent")));
      RolloutMXBean rollout = rollout(connection);
      awaitShadows(rollout, 5);
      List<RolloutMXBean.Difference> found = rollout.getDifferences();
      assertEquals(3, found.size(), found::toString);
      assertTrue(found.get(0).detail().contains("different order"));
      assertEquals("SELECT name FROM side WHERE name <> ?", found.get(1).sql());
      assertEquals("error", found.get(2).kind());
      assertEquals(1, counter(rollout, "shadowMatches"));
      assertEquals(1, counter(rollout, "shadowsSkipped"));
      CompositeData[] statements =
          (CompositeData[])
              ManagementFactory.getPlatformMBeanServer().getAttribute(objectName(), "Statements");
      assertTrue((Double) statements[0].get("newMeanMillis") > 0);
    }
  }

  @Test
  void aReadThatFailsOnTheNewDatabaseIsAnsweredByTheOld() throws SQLException {
    run(databases.newDatabase, "DROP TABLE side");
    try (Connection connection = databases.connect("readPercent=100")) {
      assertEquals("old", side(connection));
      assertEquals(1, counter(rollout(connection), "fallbacks"));
    }
  }

  @Test
  void theApplicationRunsWhileTheNewDatabaseIsAway(@TempDir Path folder) throws SQLException {
    String away = "jdbc:phenix:" + folder.resolve("db");
    String url =
        databases
            .url("readPercent=100;writes=both;new.password=secret")
            .replace("jdbc:phenix:mem:" + databases.name, "{" + away + ";create=false}");
    try (Connection connection = DriverManager.getConnection(url)) {
      RolloutMXBean rollout = rollout(connection);
      assertEquals("old", side(connection));
      run(connection, "INSERT INTO item (name) VALUES ('a')");
      assertTrue(connection.isValid(1) && rollout.isDiverged());
      assertEquals("connection", rollout.getDifferences().get(0).kind());
      assertFalse(rollout.getDifferences().toString().contains("secret"));
      try (Connection back = DriverManager.getConnection(away)) {
        run(back, "CREATE TABLE side AS SELECT 'new' AS name");
        rollout.resume();
        assertEquals("new", side(connection));
      }
    }
  }

  @Test
  void theTimeoutAndCancellationOfAReadAreNotHiddenByAFallback() throws Exception {
    String endless = "SELECT sum(a % 7) FROM generate_series(1, 900000000000) AS g(a)";
    try (Connection connection = databases.connect("readPercent=100");
        Statement statement = connection.createStatement()) {
      statement.setQueryTimeout(60);
      CompletableFuture<SQLException> failure =
          CompletableFuture.supplyAsync(
              () -> assertThrows(SQLException.class, () -> statement.executeQuery(endless).next()));
      while (!failure.isDone()) {
        statement.cancel();
        Thread.yield();
      }
      assertEquals("57014", failure.get().getSQLState());
      assertEquals(60, statement.getQueryTimeout());
      assertEquals(0, counter(rollout(connection), "fallbacks"));
    }
  }

  @Test
  void writesMoveToTheNewDatabaseAfterTheOpenTransaction() throws SQLException {
    try (Connection connection = databases.connect("");
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO item (name) VALUES (?)")) {
      connection.setAutoCommit(false);
      insert.setString(1, "a");
      insert.execute();
      rollout(connection).setWrites("new");
      insert.execute();
      connection.commit();
      insert.execute();
      assertEquals("new", side(connection));
      connection.commit();
    }
    assertEquals("a,a", column(databases.oldDatabase, NAMES));
    assertEquals("a", column(databases.newDatabase, NAMES));
  }

  @Test
  void noObjectLeadsAroundTheWrapper() throws SQLException {
    try (Connection connection = databases.connect("writes=both")) {
      Statement statement = connection.createStatement();
      statement.closeOnCompletion();
      ResultSet rows = statement.executeQuery(NAMES);
      assertSame(connection, rows.getStatement().getConnection());
      assertSame(connection, connection.getMetaData().getConnection());
      rows.close();
      assertTrue(statement.isClosed());
      Statement updatable =
          connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_UPDATABLE);
      assertEquals(
          "0A000",
          assertThrows(SQLException.class, () -> updatable.executeQuery(NAMES)).getSQLState());
    }
  }

  @Test
  void aRollbackAfterAStatementThatMayHaveCommittedIsADivergence() throws SQLException {
    try (Connection connection = databases.connect("writes=both")) {
      connection.setAutoCommit(false);
      run(connection, "CREATE TABLE kept (a INT)");
      connection.commit();
      assertFalse(rollout(connection).isDiverged());
      run(connection, "INSERT INTO item (name) VALUES ('a')");
      run(connection, "TRUNCATE TABLE kept");
      connection.rollback();
      assertTrue(rollout(connection).isDiverged());
    }
  }

  @Test
  @Tag("long")
  void anImplicitCommitOfMariaDbCommitsOnBoth() throws Exception {
    assumeTrue(TestMariaDb.isInstalled());
    try (TestMariaDb server = TestMariaDb.start();
        Connection connection =
            DriverManager.getConnection(
                "jdbc:phenix-rollout:%1$s;old={%2$s};new=jdbc:phenix:mem:%1$s;writes=both"
                    .formatted(databases.name, server.createDatabase("shop")))) {
      run(connection, "CREATE TABLE t (a INT)");
      connection.setAutoCommit(false);
      run(connection, "INSERT INTO t VALUES (1)");
      run(connection, "CREATE TABLE u (a INT)");
      run(connection, "INSERT INTO t VALUES (2)");
      connection.rollback();
      assertEquals("1", column(connection, "SELECT a FROM t"));
      assertEquals("1", column(databases.newDatabase, "SELECT a FROM t"));
      assertFalse(rollout(connection).isDiverged());
    }
  }
}
