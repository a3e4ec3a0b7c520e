package io.phenixdb.benchmarks.sql;

import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Properties;
import java.util.Random;

/**
 * The cost of client-side encryption of a numeric column in each mode, on an in-memory database.
 */
public final class EncryptedColumnBenchmark implements Benchmark {
  private static final int ROWS = 20_000;
  private static final int ADDITIVE_ROWS = 100;
  private static final int WARMUPS = 2;
  private static final int ROUNDS = 3;
  private static final String PLAIN = "plain";
  private static final String ADDITIVE = "additive";

  @Override
  public String name() {
    return "encrypted-columns";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    byte[] key = new byte[32];
    new Random(1).nextBytes(key);
    Path file =
        Files.writeString(
            Files.createDirectories(bench.newDirectory("key")).resolve("key"),
            Base64.getEncoder().encodeToString(key));
    List<Measurement> measurements = new ArrayList<>();
    for (String mode : List.of(PLAIN, "randomized", "deterministic", ADDITIVE)) {
      Properties properties = new Properties();
      if (!mode.equals(PLAIN)) {
        properties.setProperty("columnKeyFile", file.toString());
        properties.setProperty("encryptedColumns", "pay:" + mode + ":number");
      }
      try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:", properties);
          Statement statement = connection.createStatement()) {
        statement.execute(
            "CREATE TABLE staff (pay " + (mode.equals(PLAIN) ? "BIGINT" : "BYTEA") + ")");
        int rows = mode.equals(ADDITIVE) ? ADDITIVE_ROWS : ROWS;
        measurements.add(
            perRow(
                "insert",
                mode,
                rows,
                Rounds.measure(() -> load(statement, rows), WARMUPS, ROUNDS)));
        measurements.add(
            perRow(
                "read",
                mode,
                rows,
                Rounds.measure(() -> expectTotal(statement, "pay", rows), WARMUPS, ROUNDS)));
        if (mode.equals(PLAIN) || mode.equals(ADDITIVE)) {
          measurements.add(
              perRow(
                  "SUM",
                  mode,
                  rows,
                  Rounds.measure(
                      () -> expectTotal(statement, "SUM(pay)", rows), 10 * WARMUPS, ROUNDS)));
        }
      }
    }
    return measurements;
  }

  private static Measurement perRow(String what, String mode, int rows, Rounds rounds) {
    return Measurement.of(
        what + ", " + mode, "PhenixDB", rounds.seconds().times(1e6 / rows), "us/row");
  }

  private static void load(Statement statement, int rows) throws SQLException {
    statement.execute("TRUNCATE staff");
    try (PreparedStatement insert =
        statement.getConnection().prepareStatement("INSERT INTO staff (pay) VALUES (?)")) {
      for (int row = 1; row <= rows; row++) {
        insert.setLong(1, row);
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private static void expectTotal(Statement statement, String item, long rows) throws SQLException {
    long total = 0;
    try (ResultSet result = statement.executeQuery("SELECT " + item + " FROM staff")) {
      while (result.next()) {
        total += result.getLong(1);
      }
    }
    if (total != rows * (rows + 1) / 2) {
      throw new IllegalStateException(item + " adds up to " + total + " for " + rows + " rows");
    }
  }
}
