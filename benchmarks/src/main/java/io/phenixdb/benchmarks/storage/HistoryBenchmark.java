package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.ProcessClock;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Compares the CPU time of the same work on an in-memory table with and without history. */
public final class HistoryBenchmark implements Benchmark {
  private static final int SCANS = 100;

  private final Map<String, List<Double>> times = new LinkedHashMap<>();

  @Override
  public String name() {
    return "history";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    times.clear();
    int rows = bench.scale().rows();
    for (int round = -1; round < bench.scale().rounds(); round++) {
      bench.say("round " + round);
      for (int i = 0; i < 2; i++) {
        boolean versioned = (i + Math.abs(round)) % 2 == 1;
        work(rows, versioned, round >= 0);
      }
    }
    List<Measurement> all = new ArrayList<>();
    times.forEach((name, seconds) -> {
      Summary summary = Summary.of(seconds.stream().mapToDouble(Double::doubleValue).toArray());
      all.add(Measurement.of(name, SqlEngines.PHENIX, summary.times(1e3), "ms of CPU time"));
    });
    return all;
  }

  private void work(int rows, boolean versioned, boolean warm) throws Exception {
    String kind = versioned ? "with history: " : "without: ";
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:mem:history")) {
      AccountTable.create(connection);
      if (versioned) {
        EncryptionBenchmark.execute(connection, "ALTER TABLE account ADD SYSTEM VERSIONING");
      }
      time(warm, kind + "inserts one by one", () -> insert(connection, rows));
      time(warm, kind + "updates by key", () -> update(connection, rows));
      time(
          warm,
          kind + "one update of all rows",
          () ->
              EncryptionBenchmark.execute(connection, "UPDATE account SET balance = balance + 1"));
      time(
          warm,
          kind + SCANS + " scans",
          () -> {
            for (int i = 0; i < SCANS; i++) {
              EncryptionBenchmark.execute(
                  connection, "SELECT SUM(balance), MAX(region) FROM account");
            }
          });
      AccountTable.drop(connection);
    }
  }

  private void time(boolean warm, String name, Operation part) throws Exception {
    long start = ProcessClock.cpuNanos();
    part.run();
    double seconds = (ProcessClock.cpuNanos() - start) / 1e9;
    if (warm) {
      times.computeIfAbsent(name, key -> new ArrayList<>()).add(seconds);
    }
  }

  private static void insert(Connection connection, int rows) throws SQLException {
    try (PreparedStatement insert = connection.prepareStatement(AccountTable.INSERT)) {
      for (int id = 0; id < rows; id++) {
        AccountTable.bind(insert, id);
        insert.executeUpdate();
      }
    }
  }

  private static void update(Connection connection, int rows) throws SQLException {
    Random random = new Random(7);
    try (PreparedStatement update = connection.prepareStatement(AccountTable.UPDATE)) {
      for (int i = 0; i < rows; i++) {
        update.setLong(1, random.nextInt(rows));
        update.executeUpdate();
      }
    }
  }
}
