package io.phenixdb.sqltests.judge;

import io.phenixdb.sqltests.reference.Outcome;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** An empty schema of a PostgreSQL server. Confined to one thread. */
final class Postgres implements AutoCloseable {
  private static final String RESET =
      """
      SET client_min_messages = error; SET TIME ZONE 'UTC'; SET jit = off;
      CREATE SCHEMA IF NOT EXISTS extensions; GRANT USAGE ON SCHEMA extensions TO PUBLIC;
      CREATE EXTENSION IF NOT EXISTS vector SCHEMA extensions;
      CREATE EXTENSION IF NOT EXISTS citext SCHEMA extensions;
      DROP SCHEMA IF EXISTS public CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC;
      DO $$ BEGIN CREATE ROLE reader; EXCEPTION WHEN duplicate_object OR unique_violation THEN END $$;
      SET search_path = public, extensions; SET statement_timeout = '5s'
      """;

  private final Connection connection;

  Postgres(String url) {
    try {
      connection = DriverManager.getConnection(url);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot connect to PostgreSQL", e);
    }
    require(RESET);
    require(JavaFunctions.IN_POSTGRES);
  }

  private Outcome require(String sql) {
    Outcome outcome = run(sql);
    if (outcome.failed()) {
      throw new IllegalStateException(sql + ": " + outcome.error());
    }
    return outcome;
  }

  Outcome run(String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.setEscapeProcessing(false);
      if (!statement.execute(sql)) {
        return new Outcome("", statement.getUpdateCount(), List.of(), Map.of());
      }
      List<List<String>> rows = new ArrayList<>();
      try (ResultSet result = statement.getResultSet()) {
        while (result.next()) {
          List<String> row = new ArrayList<>();
          for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            row.add(Objects.requireNonNullElse(result.getString(i), Outcome.NULL));
          }
          rows.add(row);
        }
      }
      return new Outcome("", rows.size(), rows, Map.of());
    } catch (SQLException e) {
      return Outcome.failure(String.valueOf(e.getSQLState()), e.getMessage());
    }
  }

  /** Runs a modification and reads some tables. The transaction stays open until {@link #end}. */
  Outcome begin(String sql, Set<String> qualifiedNames) {
    require("BEGIN");
    Outcome outcome = run(sql);
    Outcome checked = outcome.failed() ? outcome : run("SET CONSTRAINTS ALL IMMEDIATE");
    if (checked.failed()) {
      return checked;
    }
    require("SET LOCAL ROLE NONE");
    Map<String, List<List<String>>> tables = new TreeMap<>();
    for (String name : qualifiedNames) {
      tables.put(name, require("TABLE " + name.substring(name.indexOf('.') + 1)).rows());
    }
    return outcome.with(tables);
  }

  void end(boolean commit) {
    require(commit ? "COMMIT" : "ROLLBACK");
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException("cannot disconnect from PostgreSQL", e);
    }
  }
}
