package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.benchmarks.vector.VectorTable;
import io.phenixdb.sqltests.tpch.TpchQueries;
import io.phenixdb.sqltests.tpch.TpchTables;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Compares the CPU time of the same work on a plain and an encrypted database, and times a master
 * key rotation with many segments.
 */
public final class EncryptionBenchmark implements Benchmark {
  private static final int DIMENSION = 128;
  private static final int LOOKUPS = 500_000;
  private static final int QUERIES = 40;
  private static final int SCANS = 10;

  @Override
  public String name() {
    return "encryption";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    Path key = KeyRotationBenchmark.newKey(bench.newDirectory("key").resolve("master.key"));
    List<Measurement> measurements = new ArrayList<>();
    for (Work work : List.<Work>of(this::accounts, this::tpch, this::vectors)) {
      EncryptionCosts costs = new EncryptionCosts(bench, key);
      work.on(bench, costs);
      measurements.addAll(costs.measurements());
    }
    return measurements;
  }

  /** Does some work on both databases. */
  private interface Work {
    void on(Workbench bench, EncryptionCosts costs) throws Exception;
  }

  private void accounts(Workbench bench, EncryptionCosts costs) throws Exception {
    int rows = 4 * AccountTable.rows(bench.scale());
    int lookups = bench.scale().isQuick() ? 100 : LOOKUPS;
    costs.eachRound(url -> {
      try (Connection connection = costs.open(url)) {
        AccountTable.create(connection);
        costs.time("load", () -> AccountTable.insert(connection, 0, rows));
        costs.time("checkpoint", () -> execute(connection, "CHECKPOINT"));
        execute(connection, "ALTER TABLE account SET TIER WARM");
      }
      try (Connection connection = costs.open(url)) {
        costs.time("first scan after an opening", () -> scan(connection));
        costs.time(
            "scans",
            () -> {
              for (int i = 0; i < SCANS; i++) {
                scan(connection);
              }
            });
        costs.time("lookups by key", () -> look(connection, rows, lookups));
      }
    });
  }

  private static void scan(Connection connection) throws SQLException {
    execute(connection, "SELECT SUM(balance), MAX(region), MAX(opened), MAX(owner) FROM account");
  }

  private static void look(Connection connection, int rows, int lookups) throws SQLException {
    Random random = new Random(7);
    try (PreparedStatement select = connection.prepareStatement(AccountTable.SELECT + "?")) {
      for (int i = 0; i < lookups; i++) {
        AccountTable.select(select, random.nextInt(rows));
      }
    }
  }

  private void tpch(Workbench bench, EncryptionCosts costs) throws Exception {
    Path files = bench.newDirectory("tpch");
    for (String table : TpchTables.names()) {
      TpchTables.write(files.resolve(table), table, bench.analytic().scaleFactor());
    }
    costs.once(url -> {
      try (Connection connection = costs.open(url)) {
        for (String table : TpchTables.names()) {
          execute(connection, TpchTables.definition(table, "VARCHAR(200)"));
          execute(
              connection,
              "COPY " + table + " FROM '" + files.resolve(table) + "' (FORMAT CSV, DELIMITER '|')");
          execute(connection, "ALTER TABLE " + table + " SET TIER WARM");
        }
      }
    });
    costs.eachRoundAgain(connection ->
        costs.time(
            "TPC-H from WARM, all queries",
            () -> {
              for (int query = 1; query <= TpchQueries.COUNT; query++) {
                execute(connection, TpchQueries.text(query));
              }
            }));
  }

  private void vectors(Workbench bench, EncryptionCosts costs) throws Exception {
    GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
    float[][] vectors = mixture.draw(bench.scale().vectors(), 43);
    float[][] queries = mixture.draw(QUERIES * bench.scale().queries(), 44);
    costs.once(url -> {
      try (Connection connection = costs.open(url)) {
        VectorTable.create(connection, vectors);
        VectorTable.createIndex(connection);
      }
    });
    costs.eachRoundAgain(
        connection -> costs.time("searches for vectors", () -> search(connection, queries)));
  }

  private static void search(Connection connection, float[][] queries) throws SQLException {
    try (PreparedStatement nearest =
        connection.prepareStatement("SELECT id FROM sample ORDER BY embedding <-> ? LIMIT 10")) {
      for (float[] query : queries) {
        nearest.setObject(1, query);
        try (ResultSet found = nearest.executeQuery()) {
          if (!found.next()) {
            throw new IllegalStateException("no vector was found");
          }
        }
      }
    }
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        try (ResultSet rows = statement.getResultSet()) {
          while (rows.next()) {
            rows.getObject(1);
          }
        }
      }
    }
  }
}
