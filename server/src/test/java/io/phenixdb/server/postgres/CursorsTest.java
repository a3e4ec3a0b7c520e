package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How rows are fetched: by cursors that move in both directions, and without columns. */
class CursorsTest {
  private static final String NUMBERS = " CURSOR FOR SELECT * FROM generate_series(1, 5)";

  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.start();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void aCursorMovesInEveryDirection() throws SQLException {
    try (Connection connection = server.connect("preferQueryMode", "simple");
        Statement statement = connection.createStatement()) {
      statement.execute("BEGIN");
      statement.execute("DECLARE c SCROLL" + NUMBERS);
      assertEquals(List.of(1, 2, 3), fetch(statement, "3"));
      assertEquals(List.of(2), fetch(statement, "PRIOR"));
      assertEquals(List.of(2), fetch(statement, "RELATIVE 0"));
      assertEquals(List.of(5), fetch(statement, "LAST"));
      assertEquals(List.of(), fetch(statement, "NEXT"));
      assertEquals(List.of(5, 4), fetch(statement, "BACKWARD 2"));
      assertEquals(List.of(3, 2, 1), fetch(statement, "BACKWARD ALL"));
      assertEquals(List.of(4), fetch(statement, "ABSOLUTE -2"));
      assertEquals(List.of(1), fetch(statement, "FIRST"));
      statement.execute("MOVE 2 IN c");
      assertEquals(List.of(4, 5), fetch(statement, "ALL"));
    }
  }

  @Test
  void aCursorWithNoScrollMovesOnlyForward() throws SQLException {
    try (Connection connection = server.connect("preferQueryMode", "simple");
        Statement statement = connection.createStatement()) {
      statement.execute("BEGIN");
      statement.execute("DECLARE c NO SCROLL" + NUMBERS);
      assertEquals(List.of(3), fetch(statement, "ABSOLUTE 3"));
      assertEquals(
          "55000", assertThrows(SQLException.class, () -> fetch(statement, "PRIOR")).getSQLState());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  void aQueryWithoutColumnsHasRows(String mode) throws SQLException {
    try (Connection connection = server.connect("preferQueryMode", mode);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT FROM generate_series(1, 1)")) {
      assertEquals(0, rows.getMetaData().getColumnCount());
      assertEquals(List.of(true, false), List.of(rows.next(), rows.next()));
    }
  }

  private static List<Integer> fetch(Statement statement, String direction) throws SQLException {
    List<Integer> values = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery("FETCH " + direction + " FROM c")) {
      while (rows.next()) {
        values.add(rows.getInt(1));
      }
    }
    return values;
  }
}
