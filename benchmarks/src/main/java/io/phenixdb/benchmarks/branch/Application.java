package io.phenixdb.benchmarks.branch;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The database of an application under test: 100 tables of 20 rows, chained by foreign keys. One of
 * them has 1,000 rows instead, with a vector, a text and a graph index. PostgreSQL has no graph,
 * and a vector index only with pgvector.
 *
 * @param urls the URL of a database by its name
 * @param options for CREATE DATABASE
 */
record Application(String system, UnaryOperator<String> urls, String options) {
  static final String TEMPLATE = "app";
  private static final int TABLES = 100;

  /** Throws unless a query returns this many rows. */
  static void requireRows(Connection connection, String sql, int expected) throws SQLException {
    int count = 0;
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      while (rows.next()) {
        count++;
      }
    }
    if (count != expected) {
      throw new IllegalStateException(count + " rows, not " + expected + ": " + sql);
    }
  }

  /** An expression for a vector that depends on the column {@code i}. */
  static String vector(int dimensions) {
    return IntStream.rangeClosed(1, dimensions)
        .mapToObj(d -> "SIN(MOD(i, 1000) * %1$s.0) + SIN(i / %1$s.0) / 4".formatted(d))
        .collect(Collectors.joining(", ", "CAST(ARRAY[", "] AS VECTOR(" + dimensions + "))"));
  }

  Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(urls.apply(database));
  }

  /** Creates the template. */
  void migrate(Connection main, boolean postgres, boolean vectors) throws SQLException {
    SqlEngine.execute(main, "CREATE DATABASE " + TEMPLATE);
    try (Connection template = connect(TEMPLATE)) {
      SqlEngine.execute(
          template,
          "CREATE TABLE t0 (id SERIAL PRIMARY KEY, parent INT REFERENCES t0, name VARCHAR(80))",
          "INSERT INTO t0 (parent, name) SELECT 1 + i / 2, 'topic' || MOD(i, 50) || ' note ' || i"
              + " FROM generate_series(1, 1000) AS s (i) ORDER BY i");
      for (int table = 1; table < TABLES; table++) {
        SqlEngine.execute(
            template,
            "CREATE TABLE t%s (id SERIAL PRIMARY KEY, parent INT REFERENCES t%s, name VARCHAR(80), amount NUMERIC(10, 2), created TIMESTAMP)"
                .formatted(table, table - 1),
            "INSERT INTO t%s (parent, name, amount, created) SELECT i, 'row ' || i, i, TIMESTAMP '2026-01-01 00:00:00' FROM generate_series(1, 20) AS s (i)"
                .formatted(table));
      }
      index(template, postgres, vectors);
    }
  }

  private static void index(Connection template, boolean postgres, boolean vectors)
      throws SQLException {
    if (vectors) {
      if (postgres) {
        SqlEngine.execute(template, "CREATE EXTENSION vector");
      }
      SqlEngine.execute(
          template,
          "ALTER TABLE t0 ADD COLUMN embedding VECTOR(64)",
          "UPDATE t0 SET embedding = " + vector(64).replaceAll("\\bi\\b", "id"),
          postgres
              ? "CREATE INDEX ON t0 USING hnsw (embedding vector_cosine_ops)"
              : "CREATE VECTOR INDEX ON t0 (embedding)");
    }
    if (postgres) {
      SqlEngine.execute(template, "CREATE INDEX ON t0 USING gin (to_tsvector('english', name))");
    } else {
      SqlEngine.execute(
          template,
          "CREATE FULLTEXT INDEX ON t0 (name)",
          """
          CREATE PROPERTY GRAPH tree VERTEX TABLES (t0 KEY (id))
            EDGE TABLES (t0 AS child KEY (id) SOURCE KEY (id) REFERENCES t0 (id)
              DESTINATION KEY (parent) REFERENCES t0 (id) NO PROPERTIES)\
          """);
    }
  }

  /** Creates the database {@code test}. */
  void branch(Connection main) throws SQLException {
    SqlEngine.execute(main, "CREATE DATABASE test TEMPLATE " + TEMPLATE + options);
  }

  void drop(Connection main) throws SQLException {
    SqlEngine.execute(main, "DROP DATABASE test WITH (FORCE)");
  }

  /**
   * One test: it gets a database, connects, writes a row, finds it by a join, and drops the
   * database.
   */
  void test(Connection main, int number) throws SQLException {
    int table = 1 + number % (TABLES - 1);
    branch(main);
    try (Connection connection = connect("test")) {
      SqlEngine.execute(
          connection, "INSERT INTO t%s (parent, name) VALUES (1, 'own')".formatted(table));
      requireRows(
          connection,
          "SELECT p.name FROM t%s AS c JOIN t%s AS p ON p.id = c.parent WHERE c.name = 'own'"
              .formatted(table, table - 1),
          1);
    }
    drop(main);
  }
}
