package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scroll-insensitive result sets, and what forward-only ones refuse. */
class ScrollingTest extends BothUrls {
  @Override
  List<String> schema() {
    return List.of(
        "CREATE TABLE n (id INT PRIMARY KEY, t VARCHAR)",
        "INSERT INTO n SELECT x, 'n' || x FROM generate_series(1, 5) AS s (x)");
  }

  private static Statement scrolling(Connection connection) throws SQLException {
    return connection.createStatement(
        ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_READ_ONLY);
  }

  @ParameterizedTest
  @MethodSource("urls")
  void itStandsOnAnyRow(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = scrolling(connection);
        ResultSet rows = statement.executeQuery("SELECT id, t FROM n ORDER BY id")) {
      assertEquals(ResultSet.TYPE_SCROLL_INSENSITIVE, rows.getType());
      assertTrue(rows.isBeforeFirst());
      assertEquals(0, rows.getRow());
      assertTrue(rows.last());
      assertTrue(rows.isLast());
      assertEquals("n5", rows.getString("t"));
      assertEquals(5, rows.getRow());
      assertFalse(rows.next());
      assertTrue(rows.isAfterLast());
      assertEquals(0, rows.getRow());
      assertState("24000", () -> rows.getInt(1));
      assertTrue(rows.previous());
      assertEquals(5, rows.getInt(1));
      assertTrue(rows.absolute(2));
      assertEquals(2, rows.getInt(1));
      assertTrue(rows.absolute(-2));
      assertEquals(4, rows.getInt(1));
      assertTrue(rows.relative(-3));
      assertEquals(1, rows.getInt(1));
      assertTrue(rows.isFirst());
      assertTrue(rows.relative(0));
      assertFalse(rows.relative(-1));
      assertTrue(rows.isBeforeFirst());
      assertFalse(rows.absolute(6));
      assertTrue(rows.isAfterLast());
      assertFalse(rows.absolute(0));
      assertTrue(rows.isBeforeFirst());
      assertFalse(rows.absolute(-6));
      assertTrue(rows.first());
      rows.afterLast();
      assertTrue(rows.previous());
      rows.beforeFirst();
      assertTrue(rows.next());
      assertEquals(1, rows.getInt(1));
      rows.setFetchDirection(ResultSet.FETCH_REVERSE);
      assertTrue(rows.relative(Integer.MAX_VALUE - 1) || rows.isAfterLast());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void nothingChangesUnderIt(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = scrolling(connection);
        ResultSet rows = statement.executeQuery("SELECT id FROM n WHERE id < 100 ORDER BY id")) {
      assertTrue(rows.next());
      run(connection, "INSERT INTO n VALUES (50, 'late')");
      assertTrue(rows.last());
      assertEquals(5, rows.getInt(1));
      run(connection, "DELETE FROM n WHERE id = 50");
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void anEmptyOneHasNoPlace(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = scrolling(connection);
        ResultSet rows = statement.executeQuery("SELECT id FROM n WHERE id < 0")) {
      assertFalse(rows.isBeforeFirst());
      assertFalse(rows.first());
      assertFalse(rows.last());
      assertFalse(rows.isAfterLast());
      assertFalse(rows.isLast());
      assertFalse(rows.next());
      assertFalse(rows.previous());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void preparedLookupsAndLimitsScrollToo(String url) throws SQLException {
    try (Connection connection = connect(url);
        PreparedStatement lookup =
            connection.prepareStatement(
                "SELECT t FROM n WHERE id = ?",
                ResultSet.TYPE_SCROLL_INSENSITIVE,
                ResultSet.CONCUR_READ_ONLY)) {
      for (int id = 1; id <= 3; id++) {
        lookup.setInt(1, id);
        try (ResultSet row = lookup.executeQuery()) {
          assertTrue(row.last());
          assertEquals("n" + id, row.getString(1));
          assertTrue(row.first());
        }
      }
      try (Statement few = scrolling(connection)) {
        few.setMaxRows(2);
        try (ResultSet rows = few.executeQuery("SELECT id FROM n ORDER BY id")) {
          assertTrue(rows.last());
          assertEquals(2, rows.getInt(1));
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void forwardOnlyOnesRefuse(String url) throws SQLException {
    try (Connection connection = connect(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT id FROM n")) {
      Class<SQLFeatureNotSupportedException> refused = SQLFeatureNotSupportedException.class;
      assertState("0A000", refused, rows::first);
      assertState("0A000", refused, rows::last);
      assertState("0A000", refused, rows::previous);
      assertState("0A000", refused, rows::beforeFirst);
      assertState("0A000", refused, rows::afterLast);
      assertState("0A000", refused, () -> rows.absolute(1));
      assertState("0A000", refused, () -> rows.relative(1));
      assertState("24000", rows::deleteRow);
      assertState("24000", rows::insertRow);
      assertState("24000", () -> rows.updateInt(1, 1));
      assertTrue(connection.getMetaData().supportsResultSetType(ResultSet.TYPE_SCROLL_INSENSITIVE));
      assertFalse(connection.getMetaData().supportsResultSetType(ResultSet.TYPE_SCROLL_SENSITIVE));
    }
  }
}
