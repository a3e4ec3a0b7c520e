package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rows changed through result sets, as grids of tools and {@code RowSet}s do it. */
class UpdatingTest extends BothUrls {
  @Override
  List<String> schema() {
    return List.of(
        "CREATE SCHEMA shop",
        "CREATE TABLE shop.\"Line Item\" (\"order\" INT, line INT, price DECIMAL(8, 2) DEFAULT 1,"
            + " note TEXT, PRIMARY KEY (\"order\", line))",
        "CREATE TABLE heap (a INT)",
        "INSERT INTO heap VALUES (1)");
  }

  private static Connection filled(String url) throws SQLException {
    Connection connection = connect(url);
    run(connection, "DELETE FROM shop.\"Line Item\"");
    run(connection, "INSERT INTO shop.\"Line Item\" VALUES (1,1,5,'a'), (1,2,6,'b'), (2,1,7,'c')");
    return connection;
  }

  private static Statement updatable(Connection connection) throws SQLException {
    return connection.createStatement(
        ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE);
  }

  private static final String ITEMS =
      "SELECT price * 2 AS twice, note AS remark, line, price, \"order\" FROM shop.\"Line Item\""
          + " ORDER BY \"order\", line";

  private static List<String> stored(Connection connection) throws SQLException {
    return query(connection, "SELECT * FROM shop.\"Line Item\" ORDER BY \"order\", line");
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aChangedRowIsWrittenAndShown(String url) throws SQLException {
    try (Connection connection = filled(url);
        Statement statement = updatable(connection);
        ResultSet rows = statement.executeQuery(ITEMS)) {
      assertEquals(ResultSet.CONCUR_UPDATABLE, rows.getConcurrency());
      assertNull(statement.getWarnings());
      assertTrue(rows.absolute(2));
      rows.updateBigDecimal("price", new BigDecimal("6.5"));
      rows.updateCharacterStream("remark", new StringReader("new"), 3);
      rows.updateRow();
      assertEquals("new", rows.getString("remark"));
      assertEquals("6.50", rows.getString("price"));
      rows.updateInt("line", 9); // a part of the key
      rows.updateNull("remark");
      rows.updateRow();
      rows.updateObject("price", new BigDecimal("8.005"), 2);
      rows.updateRow();
      assertNull(rows.getString("remark"));
      rows.updateString("remark", "forgotten");
      assertTrue(rows.next());
      rows.updateString("remark", "forgotten too");
      rows.cancelRowUpdates();
      rows.updateRow();
      assertEquals(List.of("1|1|5.00|a", "1|9|8.01|null", "2|1|7.00|c"), stored(connection));
      assertState("42809", () -> rows.updateInt("twice", 1));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void rowsAreInsertedAndDeleted(String url) throws SQLException {
    try (Connection connection = filled(url);
        PreparedStatement statement =
            connection.prepareStatement(
                ITEMS, ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE);
        ResultSet rows = statement.executeQuery()) {
      assertTrue(rows.next());
      rows.moveToInsertRow();
      rows.updateInt("order", 3);
      rows.updateInt("line", 1);
      assertState("24000", rows::deleteRow);
      rows.insertRow();
      rows.moveToCurrentRow();
      assertEquals(1, rows.getRow());
      assertState("24000", rows::insertRow);
      assertTrue(rows.next());
      rows.deleteRow();
      assertEquals(1, rows.getRow());
      assertTrue(rows.next());
      assertEquals("c", rows.getString("remark"));
      assertTrue(rows.next(), "the inserted row is appended");
      assertFalse(rows.next());
      assertEquals(List.of("1|1|5.00|a", "2|1|7.00|c", "3|1|1.00|null"), stored(connection));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aRowThatOthersChangedIsReadAgainOrMissed(String url) throws SQLException {
    try (Connection connection = filled(url);
        Connection other = connect(url);
        Statement statement = updatable(connection);
        ResultSet rows = statement.executeQuery(ITEMS)) {
      run(other, "UPDATE shop.\"Line Item\" SET note = 'other' WHERE note = 'a'");
      run(other, "DELETE FROM shop.\"Line Item\" WHERE note = 'b'");
      assertTrue(rows.next());
      assertEquals("a", rows.getString("remark"));
      rows.refreshRow();
      assertEquals("other", rows.getString("remark"));
      assertTrue(rows.next());
      rows.updateString("remark", "late");
      assertState("24000", rows::updateRow);
      assertState("24000", rows::deleteRow);
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void whatCannotBeWrittenBackIsReadOnlyWithAWarning(String url) throws SQLException {
    try (Connection connection = filled(url);
        Statement statement = updatable(connection)) {
      for (String sql :
          List.of(
              "SELECT 1",
              "SELECT * FROM heap",
              "SELECT line FROM shop.\"Line Item\"",
              "SELECT i.*, a FROM shop.\"Line Item\" AS i, heap")) {
        try (ResultSet rows = statement.executeQuery(sql)) {
          assertEquals(ResultSet.CONCUR_READ_ONLY, rows.getConcurrency(), sql);
          assertNotNull(statement.getWarnings(), sql);
          assertTrue(rows.next());
          assertState("24000", () -> rows.updateString(1, "2"));
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aSensitiveResultIsAnInsensitiveOneWithAWarning(String url) throws SQLException {
    try (Connection connection = connect(url)) {
      assertNull(connection.getWarnings());
      try (Statement statement =
          connection.createStatement(ResultSet.TYPE_SCROLL_SENSITIVE, ResultSet.CONCUR_READ_ONLY)) {
        assertEquals(ResultSet.TYPE_SCROLL_INSENSITIVE, statement.getResultSetType());
        assertNotNull(connection.getWarnings());
        connection.clearWarnings();
        assertNull(connection.getWarnings());
      }
      assertState("22023", () -> connection.createStatement(1, ResultSet.CONCUR_READ_ONLY));
      assertState("22023", () -> connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, 1));
    }
  }
}
