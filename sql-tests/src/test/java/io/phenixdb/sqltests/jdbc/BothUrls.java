package io.phenixdb.sqltests.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.sqltests.Spelling;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;

/** A database in this JVM and one behind a server, for tests that are run over the URLs of both. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BothUrls {
  private final String embedded = "jdbc:phenix:mem:jdbc-" + UUID.randomUUID();
  private Connection keeper;
  private Database database;
  private PhenixServer server;

  @BeforeAll
  void open() throws SQLException {
    keeper = DriverManager.getConnection(embedded);
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    for (String url : urls()) {
      try (Connection connection = DriverManager.getConnection(url)) {
        for (String sql : schema()) {
          run(connection, sql);
        }
      }
    }
  }

  @AfterAll
  void close() throws SQLException {
    server.close();
    database.close();
    keeper.close();
  }

  /** The statements that make what the tests need, in each database. */
  List<String> schema() {
    return List.of();
  }

  List<String> urls() {
    return List.of(embedded, server.jdbcUrl());
  }

  static Connection connect(String url) throws SQLException {
    return DriverManager.getConnection(url);
  }

  static int run(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        return rows(statement.getResultSet()).size(); // rows may fail as they are read
      }
      return statement.getUpdateCount();
    }
  }

  /** Rows as text, columns separated by {@code |}; closes the result. */
  static List<String> rows(ResultSet result) throws SQLException {
    try (result) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        StringBuilder row = new StringBuilder();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
          row.append(i == 1 ? "" : "|").append(Spelling.of(result, i));
        }
        rows.add(row.toString());
      }
      return rows;
    }
  }

  static List<String> query(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return rows(statement.executeQuery(sql));
    }
  }

  static <E extends SQLException> E assertState(String state, Class<E> kind, Executable action) {
    E e = assertThrows(kind, action);
    assertEquals(state, e.getSQLState(), e.getMessage());
    return e;
  }

  static SQLException assertState(String state, Executable action) {
    return assertState(state, SQLException.class, action);
  }
}
