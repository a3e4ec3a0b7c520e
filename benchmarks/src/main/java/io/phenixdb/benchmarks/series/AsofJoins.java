package io.phenixdb.benchmarks.series;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.engine.StorageEngines;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * ASOF joins of trades with as many quotes, in memory, beside DuckDB. The two take turns, and each
 * of their answers has to be the same.
 */
final class AsofJoins {
  private static final int WARM_UP_ROUNDS = 3;
  private static final int ROUNDS = 7;

  private static final String KEYS = "t.symbol = q.symbol";
  private static final String TOLERANCE = "t.made - q.made < INTERVAL '5' SECOND";

  /**
   * A join in the words of both.
   *
   * @param peer the whole query of DuckDB, whose ASOF JOIN takes no further condition
   */
  private record Join(String name, String table, String on, String peer) {}

  private static final List<Join> JOINS =
      List.of(
          new Join("equal keys", "trade", KEYS, asof("trade", "TRUE")),
          new Join("equal keys, trades in no order", "mixed", KEYS, asof("mixed", "TRUE")),
          new Join(
              "and within 5 seconds",
              "trade",
              KEYS + " AND " + TOLERANCE,
              asof("trade", TOLERANCE)),
          // Sizes are 0 to 3: each gets the quotes that are large enough for it.
          new Join(
              "and quote.size >= trade.size",
              "trade",
              KEYS + " AND q.size >= t.size",
              """
              SELECT COUNT(*), SUM(q.price) FROM trade t
              ASOF JOIN (SELECT * FROM quote, range(4) AS r (fits) WHERE size >= fits) q
              ON t.symbol = q.symbol AND t.size = q.fits AND t.made >= q.made
              """));

  private AsofJoins() {}

  private static String asof(String table, String filter) {
    return "SELECT COUNT(*), SUM(q.price) FROM %s t ASOF JOIN quote q ON %s AND t.made >= q.made WHERE %s"
        .formatted(table, KEYS, filter);
  }

  /** Prints a line a join, with this many rows on each side. */
  static void print(int rows, PrintWriter out) throws SQLException {
    try (Connection own = SqlEngines.inMemory("asof", false).getFirst().connect();
        Connection peer =
            new SqlEngine(StorageEngines.DUCKDB, "jdbc:duckdb:", List.of()).connect()) {
      load(own, rows);
      load(peer, rows);
      out.printf(
          Locale.ROOT,
          "%-40s %9s %9s %9s %7s%n",
          String.format(Locale.ROOT, "ASOF JOIN of %,d rows each, ms", rows),
          "pairs",
          SqlEngines.PHENIX,
          StorageEngines.DUCKDB,
          "ratio");
      for (Join join : JOINS) {
        out.println(line(join, own, peer));
        out.flush();
      }
    }
  }

  /** A row each 10 milliseconds, of one of 1,000 symbols. */
  private static void load(Connection connection, int rows) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String table : List.of("trade", "quote")) {
        statement.execute(
            """
            CREATE TABLE %s AS
            SELECT TIMESTAMP '2026-01-01 00:00:00' + i * INTERVAL '0.01' SECOND AS made,
                   h %% 1000 AS symbol, h %% 4001 %% 4 AS size, h %% 9973 AS price
            FROM (SELECT i, CAST(CAST(i AS BIGINT) * i %% 2147483647 AS BIGINT) * %s %% 2147483647 AS h
                  FROM GENERATE_SERIES(1, %s) AS g (i)) AS s ORDER BY i
            """
                .formatted(table, table.equals("trade") ? 48_271 : 16_807, rows));
      }
      statement.execute("CREATE TABLE mixed AS SELECT * FROM trade ORDER BY price, size, symbol");
    }
  }

  private static String line(Join join, Connection own, Connection peer) throws SQLException {
    String sql =
        "SELECT COUNT(*), SUM(q.price) FROM %s t ASOF JOIN quote q MATCH_CONDITION t.made >= q.made ON %s"
            .formatted(join.table, join.on);
    double[] ownMillis = new double[WARM_UP_ROUNDS + ROUNDS];
    double[] peerMillis = new double[ownMillis.length];
    List<Long> answer = List.of();
    for (int round = 0; round < ownMillis.length; round++) {
      long start = System.nanoTime();
      answer = answer(own, sql);
      long between = System.nanoTime();
      List<Long> expected = answer(peer, join.peer);
      peerMillis[round] = (System.nanoTime() - between) / 1e6;
      ownMillis[round] = (between - start) / 1e6;
      if (!answer.equals(expected)) {
        throw new IllegalStateException(join.name + ": " + answer + " instead of " + expected);
      }
    }
    return String.format(
        Locale.ROOT,
        "%-40s %,9d %9.0f %9.0f %7.2f",
        join.name,
        answer.getFirst(),
        median(ownMillis),
        median(peerMillis),
        median(ownMillis) / median(peerMillis));
  }

  private static List<Long> answer(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return List.of(row.getLong(1), row.getLong(2));
    }
  }

  private static double median(double[] millis) {
    return Arrays.stream(millis).skip(WARM_UP_ROUNDS).sorted().toArray()[ROUNDS / 2];
  }
}
