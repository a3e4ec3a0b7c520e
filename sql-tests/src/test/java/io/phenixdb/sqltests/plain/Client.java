package io.phenixdb.sqltests.plain;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.List;
import java.util.regex.Pattern;

/** A JDBC connection that can be opened again. Confined to one thread. */
final class Client implements AutoCloseable {
  /** A parameter with its value, as {@link #parameter} writes it. */
  private static final Pattern PARAMETER = Pattern.compile("\\?\\{([^}]*)}");

  private final String url;
  private Connection connection;

  Client(String url) {
    this.url = url;
    this.connection = connect(url);
  }

  /** The text for a parameter whose value is sent without a type. */
  static String parameter(String value) {
    return "?{" + value + "}";
  }

  /** A statement as the database gets it, without the values of its parameters. */
  static String withMarkers(String sql) {
    return PARAMETER.matcher(sql).replaceAll("?");
  }

  private static Connection connect(String url) {
    try {
      return DriverManager.getConnection(url);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot connect to " + url, e);
    }
  }

  Answer run(String sql) {
    List<String> values = PARAMETER.matcher(sql).results().map(each -> each.group(1)).toList();
    try (Statement statement =
        values.isEmpty()
            ? connection.createStatement()
            : connection.prepareStatement(withMarkers(sql))) {
      boolean hasRows;
      if (statement instanceof PreparedStatement prepared) {
        for (int i = 0; i < values.size(); i++) {
          prepared.setObject(i + 1, values.get(i), Types.OTHER);
        }
        hasRows = prepared.execute();
      } else {
        statement.setEscapeProcessing(false);
        hasRows = statement.execute(sql);
      }
      return hasRows
          ? Answer.of(statement.getResultSet())
          : Answer.count(statement.getUpdateCount());
    } catch (SQLException e) {
      return Answer.failure(e);
    }
  }

  /** Begins a new session. An embedded database is closed and opened too. */
  void reconnect() {
    close();
    connection = connect(url);
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException("cannot disconnect from " + url, e);
    }
  }
}
