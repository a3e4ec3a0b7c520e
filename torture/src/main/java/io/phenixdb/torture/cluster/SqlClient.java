package io.phenixdb.torture.cluster;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A connection that runs SQL texts and returns their rows as strings. Confined to one thread. */
final class SqlClient implements AutoCloseable {
  /** URL properties that end the wait for a frozen node. */
  static final String TIMEOUTS = "?connectTimeout=3000&socketTimeout=45000";

  /**
   * A shard or its leader is unavailable, a node stops or has a full disk, or leadership has moved.
   */
  private static final Set<String> UNAVAILABLE =
      Set.of("55000", "57P01", "57P03", "53100", "25006");

  private final String url;
  private final Connection connection;
  private final Map<String, PreparedStatement> prepared = new HashMap<>();

  SqlClient(String url) throws SQLException {
    this(url, TIMEOUTS);
  }

  SqlClient(String url, String timeouts) throws SQLException {
    this.url = url;
    this.connection = DriverManager.getConnection(url + timeouts);
  }

  String url() {
    return url;
  }

  /** Runs statements on a new connection, and returns the rows of the last one. */
  static List<String> runAt(String url, String... statements) throws SQLException {
    try (SqlClient client = new SqlClient(url)) {
      return client.run(statements);
    }
  }

  /** Whether an error promises that the transaction was not committed. */
  static boolean isConflict(SQLException error) {
    return "40001".equals(error.getSQLState()) || "40P01".equals(error.getSQLState());
  }

  /** Whether a fault or a concurrent transaction explains an error. */
  static boolean isExpected(SQLException error) {
    String state = String.valueOf(error.getSQLState());
    return isConflict(error) || state.startsWith("08") || UNAVAILABLE.contains(state);
  }

  /** Returns the rows of the last statement, with spaces between their values. */
  List<String> run(String... statements) throws SQLException {
    List<String> rows = List.of();
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        rows = statement.execute(sql) ? texts(statement.getResultSet()) : List.of();
      }
    }
    return rows;
  }

  /**
   * Runs a statement with one parameter, which stays prepared. Returns its value, or -1 without a
   * row.
   */
  long number(String sql, int parameter) throws SQLException {
    PreparedStatement statement = prepared.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      prepared.put(sql, statement);
    }
    statement.setInt(1, parameter);
    try (ResultSet rows = statement.executeQuery()) {
      return rows.next() ? rows.getLong(1) : -1;
    }
  }

  private static List<String> texts(ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result.next()) {
      List<String> values = new ArrayList<>();
      for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
        values.add(String.valueOf(result.getString(column)));
      }
      rows.add(String.join(" ", values));
    }
    return rows;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
