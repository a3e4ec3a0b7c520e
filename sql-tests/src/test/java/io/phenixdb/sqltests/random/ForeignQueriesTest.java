package io.phenixdb.sqltests.random;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestMariaDb;
import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random queries over foreign tables have the answers that they have over local copies. The
 * properties {@code phenix.foreign.queries} and {@code phenix.foreign.seed} set their number and
 * seed.
 */
@Tag("long")
class ForeignQueriesTest {
  private static final int QUERIES = Integer.getInteger("phenix.foreign.queries", 100);
  private static final long SEED = Long.getLong("phenix.foreign.seed", 1);
  private static final int QUERIES_A_SET_OF_ROWS = 50;

  @Test
  void overH2() throws SQLException {
    compare("jdbc:h2:mem:foreign-queries", sql -> sql);
  }

  /** The columns of a STRICT table are pushed down. Dates and decimals are stored as texts. */
  @Test
  void overSqlite(@TempDir Path folder) throws SQLException {
    compare(
        "jdbc:sqlite:" + folder.resolve("source") + "?synchronous=OFF",
        sql ->
            sql.replaceAll("DECIMAL\\(10, 2\\)|VARCHAR\\(20\\)|DATE|TIMESTAMP\\(0\\)", "TEXT")
                    .replace("BIGINT", "INT")
                + " STRICT");
  }

  @Test
  void overPostgres() throws Exception {
    assumeTrue(TestPostgres.isInstalled());
    try (TestPostgres server = TestPostgres.start()) {
      compare(server.createDatabase("queries"), sql -> sql);
    }
  }

  @Test
  void overMariaDb() throws Exception {
    assumeTrue(TestMariaDb.isInstalled());
    try (TestMariaDb server = TestMariaDb.start()) {
      compare(
          server.createDatabase("queries"),
          sql -> sql.replace("TIMESTAMP", "DATETIME") + " COLLATE utf8mb4_general_ci");
    }
  }

  /** Runs the queries against a source whose CREATE TABLE is made by {@code dialect}. */
  private static void compare(String url, UnaryOperator<String> dialect) throws SQLException {
    try (Connection source = DriverManager.getConnection(url);
        Connection copies = DriverManager.getConnection("jdbc:phenix:mem:foreign-queries-copies");
        Connection foreign = DriverManager.getConnection("jdbc:phenix:mem:foreign-queries")) {
      execute(foreign, "CREATE SERVER s FOREIGN DATA WRAPPER jdbc OPTIONS (url '" + url + "')");
      for (String table : RandomSchema.tables()) {
        execute(source, dialect.apply(table));
        execute(copies, table);
        execute(
            foreign,
            table.replace("TABLE", "FOREIGN TABLE").replace(" PRIMARY KEY", "") + " SERVER s");
      }
      Random random = new Random(SEED);
      RandomQueries queries = new RandomQueries(random);
      List<String> differences = new ArrayList<>();
      int compared = 0;
      for (int asked = 0; compared < QUERIES; asked++) {
        assertTrue(
            asked < 2 * QUERIES + QUERIES_A_SET_OF_ROWS, "most queries fail over local tables");
        if (asked % QUERIES_A_SET_OF_ROWS == 0) {
          RandomRows rows = RandomRows.of(random, random.nextInt(6) == 0);
          fill(copies, rows);
          fill(foreign, rows);
        }
        compared += ask(question(queries.next(), random), copies, foreign, differences) ? 1 : 0;
      }
      assertEquals(
          "",
          differences.stream()
              .sorted(Comparator.comparing(String::length))
              .limit(8)
              .collect(joining("\n")),
          differences.size() + " differ; seed " + SEED);
    }
  }

  private static RandomQuery question(String sql, Random random) {
    return random.nextInt(4) == 0
        ? RandomQuery.withParameters(sql)
        : new RandomQuery(sql, List.of());
  }

  /**
   * Whether there were rows to compare. Which rows meet an overflow or a zero divisor depends on
   * the plan.
   */
  private static boolean ask(
      RandomQuery query, Connection copies, Connection foreign, List<String> differences) {
    try (PreparedQuestion local = new PreparedQuestion(copies, query.sql(), query.values());
        PreparedQuestion remote = new PreparedQuestion(foreign, query.sql(), query.values())) {
      Answer expected = local.answer();
      if (expected.error() != null || expected.isTooLong()) {
        return false;
      }
      Answer answer = remote.answer();
      if (answer.differenceFrom(expected) instanceof String difference
          && !(answer.isDataError() && !String.valueOf(answer.error()).contains("foreign table"))) {
        differences.add(query + ": " + difference);
        return true;
      }
      return answer.error() == null;
    }
  }

  private static void fill(Connection connection, RandomRows rows) throws SQLException {
    for (String table : RandomSchema.TABLES) {
      execute(connection, "DELETE FROM " + table);
    }
    for (String insert : rows.script().lines().toList()) {
      execute(connection, insert);
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
