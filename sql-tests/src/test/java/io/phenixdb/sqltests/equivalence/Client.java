package io.phenixdb.sqltests.equivalence;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.sqltests.Spelling;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** A connection to a database in files, which it opens and closes. */
final class Client implements AutoCloseable {
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private final Connection connection;

  /**
   * The result of a statement.
   *
   * @param state the SQLSTATE of its error, or empty
   */
  record Answer(List<String> rows, String state, String message) {
    boolean failed() {
      return !state.isEmpty();
    }

    boolean agreesWith(Answer other) {
      return rows.equals(other.rows) && state.equals(other.state);
    }
  }

  Client(Path directory, Port port) throws SQLException {
    String url = "jdbc:phenix:" + directory;
    if (port != Port.EMBEDDED) {
      Database database = EmbeddedDatabase.open(DatabaseOptions.at(directory));
      opened.push(database);
      PhenixServer server =
          PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
      opened.push(server);
      url =
          port == Port.REMOTE
              ? server.jdbcUrl()
              : "jdbc:postgresql://127.0.0.1:%d/%s?user=postgres&stringtype=unspecified&autosave=always&preferQueryMode=extendedForPrepared&binaryTransfer=false"
                  .formatted(server.postgresPort(), database.name());
    }
    connection = DriverManager.getConnection(url);
    opened.push(connection);
  }

  void setAutoCommit(boolean on) throws SQLException {
    connection.setAutoCommit(on);
  }

  /** Runs statements that must succeed. */
  void run(String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  /** Runs a statement with its values in the text. */
  Answer ask(String sql) {
    try (Statement statement = connection.createStatement()) {
      return answer(statement.execute(sql) ? statement.getResultSet() : null);
    } catch (SQLException e) {
      return failure(e);
    }
  }

  /** Runs a query with parameters. */
  Answer ask(String sql, List<Value> values) {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.size(); i++) {
        values.get(i).bind(statement, i + 1);
      }
      return answer(statement.executeQuery());
    } catch (SQLException e) {
      return failure(e);
    }
  }

  private static Answer failure(SQLException e) {
    return new Answer(List.of(), e.getSQLState(), e.getMessage());
  }

  private static Answer answer(@Nullable ResultSet result) throws SQLException {
    List<String> rows = new ArrayList<>();
    while (result != null && result.next()) {
      StringJoiner row = new StringJoiner("|");
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        row.add(Spelling.of(result, i));
      }
      rows.add(row.toString());
    }
    return new Answer(rows, "", "");
  }

  @Override
  public void close() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }
}
