package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.jdbc.PhenixConnection;
import java.io.Reader;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What hangs on a connection: wrappers, large objects, arrays, calendars, threads, results. */
class HandlesTest extends BothUrls {
  @Override
  List<String> schema() {
    return List.of(
        "CREATE TABLE t (id INT PRIMARY KEY, s VARCHAR, b VARBINARY, a INTEGER ARRAY, m TIMESTAMP, d DATE)");
  }

  @ParameterizedTest
  @MethodSource("urls")
  void everyHandleUnwrapsToItsInterfaces(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        PreparedStatement prepared = connection.prepareStatement("SELECT ?");
        ResultSet rows = statement.executeQuery("SELECT 1")) {
      assertTrue(connection.isWrapperFor(PhenixConnection.class));
      for (Object[] handle :
          new Object[][] {
            {connection, Connection.class},
            {statement, Statement.class},
            {prepared, PreparedStatement.class},
            {rows, ResultSet.class},
            {rows.getMetaData(), java.sql.ResultSetMetaData.class},
            {prepared.getParameterMetaData(), java.sql.ParameterMetaData.class},
            {connection.getMetaData(), java.sql.DatabaseMetaData.class}
          }) {
        java.sql.Wrapper wrapper = (java.sql.Wrapper) handle[0];
        Class<?> type = (Class<?>) handle[1];
        assertTrue(wrapper.isWrapperFor(type), type.getName());
        assertInstanceOf(type, wrapper.unwrap(type));
        assertFalse(wrapper.isWrapperFor(String.class));
        assertThrows(SQLException.class, () -> wrapper.unwrap(String.class));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void largeObjectsAreReadAndChanged(String url) throws Exception {
    try (Connection connection = connect(url)) {
      Blob blob = connection.createBlob();
      blob.setBytes(1, new byte[] {1, 2, 3, 4});
      blob.setBytes(3, new byte[] {9, 9, 9}, 0, 1);
      try (var out = blob.setBinaryStream(5)) {
        out.write(new byte[] {5, 6});
      }
      Clob clob = connection.createClob();
      clob.setString(1, "hello world");
      clob.truncate(5);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO t (id, s, b) VALUES (1, ?, ?)")) {
        insert.setClob(1, clob);
        insert.setBlob(2, blob);
        insert.executeUpdate();
      }
      try (Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("SELECT s, b FROM t WHERE id = 1")) {
        assertTrue(rows.next());
        Blob read = rows.getBlob(2);
        assertEquals(6, read.length());
        assertArrayEquals(new byte[] {9, 4}, read.getBytes(3, 2));
        assertEquals(3, read.position(new byte[] {9, 4}, 1));
        assertEquals(-1, read.position(new byte[] {7}, 1));
        assertArrayEquals(new byte[] {5, 6}, read.getBinaryStream(5, 2).readAllBytes());
        assertState("22011", () -> read.getBytes(0, 1));
        Clob text = rows.getClob(1);
        assertEquals("ell", text.getSubString(2, 3));
        assertEquals(3, text.position("l", 1));
        try (Reader reader = text.getCharacterStream(1, 4)) {
          char[] some = new char[9];
          assertEquals(4, reader.read(some));
        }
        read.free();
        read.free();
        assertState("24000", read::length);
      }
      run(connection, "DELETE FROM t");
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void arraysAreSliced(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT ARRAY[10, 20, 30], ARRAY['a']")) {
      assertTrue(rows.next());
      Array array = rows.getArray(1);
      assertEquals("int4", array.getBaseTypeName());
      assertEquals(java.sql.Types.INTEGER, array.getBaseType());
      assertArrayEquals(new Object[] {20, 30}, (Object[]) array.getArray(2, 2));
      assertEquals(java.util.List.of("1|10", "2|20", "3|30"), rows(array.getResultSet()));
      assertArrayEquals(new Integer[] {10, 20, 30}, rows.getObject(1, Integer[].class));
      array.free();
      assertThrows(SQLException.class, array::getArray);
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void calendarsGiveTheirZone(String url) throws SQLException {
    Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
    Timestamp moment = new Timestamp(1_767_225_600_000L); // 2026-01-01 00:00 UTC
    try (Connection connection = connect(url);
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO t (id, m, d) VALUES (7, ?, ?)")) {
      insert.setTimestamp(1, moment, tokyo);
      insert.setDate(2, new Date(moment.getTime() + 20 * 3_600_000L), tokyo);
      insert.executeUpdate();
      assertEquals(
          List.of("2026-01-01 09:00:00|2026-01-02"),
          query(connection, "SELECT m, d FROM t WHERE id = 7"));
      try (Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("SELECT m, d FROM t WHERE id = 7")) {
        assertTrue(rows.next());
        assertEquals(moment, rows.getTimestamp(1, tokyo));
        assertEquals(moment.getTime() + 15 * 3_600_000L, rows.getDate(2, tokyo).getTime());
      }
      run(connection, "DELETE FROM t");
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aConnectionIsSharedByThreads(String url) throws Exception {
    try (Connection connection = connect(url);
        var threads = Executors.newFixedThreadPool(4)) {
      List<Future<List<String>>> answers = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        String sql = "SELECT COUNT(*) + " + i + " FROM generate_series(1, 1000) AS g (x)";
        answers.add(threads.submit(() -> query(connection, sql)));
      }
      for (int i = 0; i < 40; i++) {
        assertEquals(List.of(String.valueOf(1000 + i)), answers.get(i).get());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aStatementTellsItsResultsInTurn(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      assertEquals(-1, statement.getUpdateCount());
      assertNull(statement.getResultSet());
      assertTrue(statement.execute("SELECT 1"));
      assertEquals(-1, statement.getUpdateCount());
      assertFalse(statement.getMoreResults());
      assertFalse(statement.execute("INSERT INTO t (id) VALUES (20), (21)"));
      assertEquals(2, statement.getUpdateCount());
      assertEquals(2, statement.getLargeUpdateCount());
      assertFalse(statement.getMoreResults());
      assertEquals(-1, statement.getUpdateCount());
      assertState("02000", () -> statement.executeQuery("DELETE FROM t WHERE id = 20"));
      assertState("0100E", () -> statement.executeUpdate("SELECT 1"));
      ResultSet first = statement.executeQuery("SELECT 1");
      statement.executeQuery("SELECT 2");
      assertTrue(first.isClosed(), "one result at a time");
      statement.closeOnCompletion();
      assertTrue(statement.isCloseOnCompletion());
      statement.executeQuery("SELECT 3").close();
      assertTrue(statement.isClosed());
      run(connection, "DELETE FROM t");
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aLargeResultIsReadWhileOthersWork(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      statement.setFetchSize(100);
      long sum = 0;
      try (ResultSet rows =
          statement.executeQuery(
              "SELECT x, 'row ' || x FROM generate_series(1, 300000) AS g (x)")) {
        while (rows.next()) {
          sum += rows.getInt(1);
          if (rows.getRow() % 100_000 == 0) {
            assertEquals(List.of("1"), query(connection, "SELECT 1"));
          }
        }
      }
      assertEquals(300_000L * 300_001 / 2, sum);
    }
  }
}
