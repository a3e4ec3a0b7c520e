package io.phenixdb.server.demo;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Shows a slow query, the advice for it, and the same query after the advice was followed. */
record AdviceDemo(Connection connection, TourChecks checks, PrintStream out) {
  private static final String QUERY =
      "SELECT COUNT(*) AS downloads FROM download WHERE reader = 43";
  private static final int RUNS = 5;

  void run() throws SQLException {
    out.println();
    out.println("== A slow query, the advice, and the same query again");
    execute(
        "CREATE TABLE download AS SELECT i AS id, i % 2708 + 1 AS paper, i * 7 % 20000 AS reader"
            + " FROM generate_series(1, 200000) AS g (i)");
    ResultTable before = measure();
    String ask = "SELECT statement, reason FROM sys.advice WHERE table_name = 'download'";
    out.println("   " + ask);
    ResultTable advice = query(ask);
    checks.expect(advice.rows().size() == 1, "the advice is " + advice.rows());
    advice.column("reason").forEach(reason -> out.println("   -- " + reason));
    for (String statement : advice.column("statement")) {
      out.println("   " + statement);
      execute(statement);
    }
    checks.expect(measure().rows().equals(before.rows()), "the index has changed the answer");
    execute("DROP TABLE download");
  }

  private ResultTable measure() throws SQLException {
    execute("SELECT pg_stat_statements_reset()");
    ResultTable answer = query(QUERY);
    for (int run = 1; run < RUNS; run++) {
      execute(QUERY);
    }
    out.println("   " + QUERY);
    query(
            "SELECT calls, hot_rows_read / calls AS rows_read_per_call,"
                + " CAST(min_exec_time AS DECIMAL(9, 3)) AS best_ms"
                + " FROM pg_stat_statements WHERE query LIKE '%FROM download%'")
        .lines(1)
        .forEach(line -> out.println("   " + line));
    return answer;
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        var unused = ResultTable.of(statement.getResultSet());
      }
    }
  }

  private ResultTable query(String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      return ResultTable.of(rows);
    }
  }
}
