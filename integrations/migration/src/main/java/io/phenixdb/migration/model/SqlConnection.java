package io.phenixdb.migration.model;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** A JDBC connection with short ways to run statements. Confined to one thread. */
public final class SqlConnection implements AutoCloseable {
  private final Connection jdbc;

  /** Statements that run in a transaction. */
  public interface Work {
    void run() throws SQLException;
  }

  /** Takes ownership of a connection and runs the statements that set it up. */
  public SqlConnection(Connection jdbc, String... setUp) throws SQLException {
    this.jdbc = jdbc;
    try {
      for (String sql : setUp) {
        execute(sql);
      }
    } catch (SQLException e) {
      jdbc.close();
      throw e;
    }
  }

  public Connection jdbc() {
    return jdbc;
  }

  /** Runs a statement and returns its update count, or -1 for a query. */
  public long execute(String sql, @Nullable Object... parameters) throws SQLException {
    try (Statement statement = run(sql, parameters)) {
      return statement.getUpdateCount();
    }
  }

  /** Runs a query and returns all rows. */
  public List<Row> rows(String sql, @Nullable Object... parameters) throws SQLException {
    try (Statement statement = run(sql, parameters);
        ResultSet result = statement.getResultSet()) {
      List<Row> rows = new ArrayList<>();
      while (result.next()) {
        @Nullable String[] values = new String[result.getMetaData().getColumnCount()];
        for (int i = 0; i < values.length; i++) {
          values[i] = result.getString(i + 1);
        }
        rows.add(new Row(values));
      }
      return rows;
    }
  }

  /** Runs a query that returns exactly one row. */
  public Row row(String sql, @Nullable Object... parameters) throws SQLException {
    return rows(sql, parameters).getFirst();
  }

  /** Runs a query and returns its first column. */
  public List<String> texts(String sql, @Nullable Object... parameters) throws SQLException {
    return rows(sql, parameters).stream().map(row -> row.text(0)).toList();
  }

  /** The names of the columns of a table, which is given as SQL. */
  public List<String> columns(String table) throws SQLException {
    try (Statement statement = run("SELECT * FROM " + table + " WHERE 1 = 0", new Object[0])) {
      ResultSetMetaData metadata = statement.getResultSet().getMetaData();
      List<String> names = new ArrayList<>();
      for (int i = 1; i <= metadata.getColumnCount(); i++) {
        names.add(metadata.getColumnLabel(i));
      }
      return names;
    }
  }

  /** Without parameters, question marks and braces in the text have no special meaning. */
  private Statement run(String sql, @Nullable Object[] parameters) throws SQLException {
    Statement statement =
        parameters.length == 0 ? jdbc.createStatement() : jdbc.prepareStatement(sql);
    try {
      if (parameters.length == 0) {
        statement.setEscapeProcessing(false);
        statement.execute(sql);
        return statement;
      }
      PreparedStatement prepared = (PreparedStatement) statement;
      for (int i = 0; i < parameters.length; i++) {
        prepared.setObject(i + 1, parameters[i]);
      }
      prepared.execute();
      return prepared;
    } catch (SQLException e) {
      statement.close();
      throw e;
    }
  }

  /** Commits all of the work or none of it, on a connection in auto-commit mode. */
  public void transaction(Work work) throws SQLException {
    jdbc.setAutoCommit(false);
    try {
      work.run();
      jdbc.commit();
    } catch (SQLException | RuntimeException e) {
      try {
        jdbc.rollback();
        jdbc.setAutoCommit(true);
      } catch (SQLException second) {
        e.addSuppressed(second);
      }
      throw e;
    }
    jdbc.setAutoCommit(true);
  }

  /** Closes the connection. Its open transaction is rolled back, even if closing fails. */
  @Override
  public void close() {
    try {
      jdbc.close();
    } catch (SQLException e) {
      Logger.getLogger(SqlConnection.class.getName()).log(Level.FINE, "closing failed", e);
    }
  }
}
