package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** An in-memory database of the tuning benchmarks, with one terminal. */
record TunedDatabase(String url, Terminal terminal) implements AutoCloseable {
  static TunedDatabase open(String name) throws SQLException {
    String url = "jdbc:phenix:mem:" + name;
    return new TunedDatabase(url, new Terminal(new SqlEngine(SqlEngines.PHENIX, url, List.of())));
  }

  /** Runs {@code ALTER SYSTEM SET} with an assignment. */
  void set(String assignment) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("ALTER SYSTEM SET " + assignment);
    }
  }

  /** The rows of a query in a transaction of its own. */
  List<String[]> rows(String sql) throws SQLException {
    List<String[]> rows = terminal.rows(sql);
    terminal.connection().commit();
    return rows;
  }

  double number(String sql) throws SQLException {
    return Double.parseDouble(rows(sql).getFirst()[0]);
  }

  /** The bytes of all indexes but those of primary keys. */
  double indexBytes() throws SQLException {
    return number("SELECT SUM(pg_indexes_size(oid)) FROM pg_class WHERE relkind = 'r'");
  }

  /** Repeats an operation until the tuner has made a decision with some outcome, or time is up. */
  boolean runUntil(Operation operation, String outcome, Duration limit) throws Exception {
    String decisions = "SELECT COUNT(*) FROM sys.decisions WHERE outcome = '" + outcome + "'";
    for (long start = System.nanoTime(); System.nanoTime() - start < limit.toNanos(); ) {
      var unused = Pairs.together(operation, () -> {}, Duration.ofMillis(200));
      if (number(decisions) > 0) {
        return true;
      }
    }
    return false;
  }

  void tellDecisions(Workbench bench) throws SQLException {
    String sql =
        "SELECT CAST(decided_at AS TIME(0)), outcome, statement, reason FROM sys.decisions";
    rows(sql).forEach(row -> bench.say(String.join(": ", row)));
  }

  @Override
  public void close() throws SQLException {
    terminal.close();
  }
}
