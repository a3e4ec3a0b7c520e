package io.phenixdb.sqltests.udf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.udf.FunctionRegistry;
import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.sqltests.Spelling;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A connection with short forms of what the tests do. It owns the connection. */
record Client(Connection connection) implements AutoCloseable {
  static Client of(String url) throws SQLException {
    return new Client(DriverManager.getConnection(url));
  }

  static Client inMemory() throws SQLException {
    return of("jdbc:phenix:mem:udf-" + UUID.randomUUID());
  }

  FunctionRegistry functions() throws SQLException {
    return FunctionRegistry.of(connection);
  }

  void register(JavaFunction... functions) throws SQLException {
    functions().register(functions);
  }

  void run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** The rows of a statement, with "|" between columns and ", " between rows. */
  String rows(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) ? text(statement.getResultSet()) : "";
    }
  }

  static String text(ResultSet result) throws SQLException {
    try (result) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        List<String> row = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.add(String.valueOf(Spelling.of(result, i)));
        }
        rows.add(String.join("|", row));
      }
      return String.join(", ", rows);
    }
  }

  void expect(String rows, String sql) throws SQLException {
    assertEquals(rows, rows(sql), sql);
  }

  void expectSame(String reference, String sql) throws SQLException {
    String expected = rows(reference);
    assertFalse(expected.isEmpty(), reference);
    expect(expected, sql);
  }

  SQLException refuse(String state, String sql) {
    SQLException error = assertThrows(SQLException.class, () -> rows(sql), sql);
    assertEquals(state, error.getSQLState(), sql + ": " + error.getMessage());
    return error;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
