package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Results that are read while their transaction ends, as programs do that copy in portions. */
@Tag("long")
class HoldingTest extends BothUrls {
  private static final int ROWS = 200_000;
  private static final String SERIES =
      "SELECT x, 'value ' || x AS t FROM generate_series(1, " + ROWS + ") AS g(x)";

  @Override
  List<String> schema() {
    return List.of("CREATE TABLE copy (x INT, t TEXT)");
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aResultGoesOnAfterCommits(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO copy VALUES (?, ?)")) {
      statement.execute("SET work_mem = '64kB'"); // what is kept needs temporary files
      connection.setAutoCommit(false);
      run(connection, "DELETE FROM copy");
      long sum = 0;
      try (ResultSet rows = statement.executeQuery(SERIES)) {
        while (rows.next()) {
          sum += rows.getInt(1);
          if (rows.getInt(1) % 20_000 == 1) {
            insert.setInt(1, rows.getInt(1));
            insert.setString(2, rows.getString(2));
            insert.executeUpdate();
            connection.commit();
          }
        }
      }
      assertEquals((long) ROWS * (ROWS + 1) / 2, sum);
      assertEquals(List.of("10|180001"), query(connection, "SELECT count(*), max(x) FROM copy"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void itShowsWhatItsTransactionSaw(String url) throws SQLException {
    try (Connection connection = connect(url);
        Connection other = connect(url)) {
      run(other, "DELETE FROM copy");
      run(other, "INSERT INTO copy SELECT x, 'old' FROM generate_series(1, 30000) AS g(x)");
      connection.setAutoCommit(false);
      try (Statement statement = connection.createStatement();
          ResultSet rows = statement.executeQuery("SELECT t FROM copy")) {
        assertTrue(rows.next());
        connection.commit();
        run(other, "UPDATE copy SET t = 'new'");
        int old = 1;
        while (rows.next()) {
          old += rows.getString(1).equals("old") ? 1 : 0;
        }
        assertEquals(30_000, old);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aMaximumOfRowsAndAFailureStayWhatTheyAre(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.setMaxRows(25_000);
      try (ResultSet rows = statement.executeQuery(SERIES)) {
        assertTrue(rows.next());
        connection.commit();
        int count = 1;
        while (rows.next()) {
          count++;
        }
        assertEquals(25_000, count);
      }
      statement.setMaxRows(0);
      try (ResultSet rows =
          statement.executeQuery(
              "SELECT 1 / (150000 - x) FROM generate_series(1, 200000) AS g(x)")) {
        assertTrue(rows.next());
        connection.commit();
        assertState(
            "22012",
            () -> {
              while (rows.next()) {
                assertTrue(rows.getInt(1) >= 0);
              }
            });
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void whoeverWantsItClosedGetsItClosed(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement =
            connection.createStatement(
                ResultSet.TYPE_FORWARD_ONLY,
                ResultSet.CONCUR_READ_ONLY,
                ResultSet.CLOSE_CURSORS_AT_COMMIT)) {
      connection.setAutoCommit(false);
      ResultSet rows = statement.executeQuery(SERIES);
      assertEquals(ResultSet.CLOSE_CURSORS_AT_COMMIT, rows.getHoldability());
      assertTrue(rows.next());
      connection.commit();
      assertTrue(rows.isClosed());
      try (Statement held = connection.createStatement();
          ResultSet lost = held.executeQuery(SERIES)) {
        assertEquals(ResultSet.HOLD_CURSORS_OVER_COMMIT, lost.getHoldability());
        assertTrue(lost.next());
        connection.rollback();
        assertState(
            "24000",
            () -> {
              while (lost.next()) {
                assertTrue(lost.getInt(1) > 0);
              }
            });
      }
    }
  }
}
