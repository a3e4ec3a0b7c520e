package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.sql.ItemTable;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The overhead of the rollout URL for a prepared point query without shadowing. Rounds with and
 * without it alternate, and the figure is the median of their ratios.
 */
public final class RolloutBenchmark implements Benchmark {
  private static final long ROUND_NANOS = 10_000_000;

  @Override
  public String name() {
    return "rollout";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> figures = new ArrayList<>();
    try (DatabaseServer server = ServerProcess.phenix(bench.newDirectory("rollout"), List.of())) {
      figures.addAll(measure("server", server.url(), Goal.atMost(1.1), bench));
    }
    figures.addAll(measure("embedded", "jdbc:phenix:mem:rollout", null, bench));
    return figures;
  }

  /** The database is both the old and the new one, so that only the wrapper makes a difference. */
  private static List<Measurement> measure(
      String kind, String url, @Nullable Goal goal, Workbench bench) throws SQLException {
    int rows = bench.scale().rows();
    int rounds = bench.scale().isQuick() ? 5 : 200;
    String wrapping =
        "jdbc:phenix-rollout:%s;old={%s};new={%s};readPercent=50".formatted(kind, url, url);
    double[] plain = new double[rounds];
    double[] wrapped = new double[rounds];
    double[] ratios = new double[rounds];
    try (Connection direct = DriverManager.getConnection(url);
        Connection rollout = DriverManager.getConnection(wrapping)) {
      ItemTable.create(direct);
      ItemTable.insert(direct, 0, rows);
      try (PreparedStatement directSelect = ItemTable.prepareSelect(direct);
          PreparedStatement rolloutSelect = ItemTable.prepareSelect(rollout)) {
        SplittableRandom random = new SplittableRandom(42);
        for (int round = -rounds; round < rounds; round++) {
          int at = Math.max(round, 0);
          plain[at] = micros(directSelect, random, rows);
          wrapped[at] = micros(rolloutSelect, random, rows);
          ratios[at] = wrapped[at] / plain[at];
        }
      }
    }
    String name = "point select, " + kind;
    return List.of(
        Measurement.of(name, "PhenixDB", Summary.of(plain), "us"),
        Measurement.of(name + ", rollout URL", "PhenixDB", Summary.of(wrapped), "us"),
        new Measurement(name + ", rollout to direct", "PhenixDB", Summary.of(ratios), "x", goal));
  }

  private static double micros(PreparedStatement select, SplittableRandom random, int rows)
      throws SQLException {
    long start = System.nanoTime();
    int count = 0;
    while (System.nanoTime() - start < ROUND_NANOS) {
      for (int i = 0; i < 32; i++, count++) {
        ItemTable.select(select, random.nextInt(rows));
      }
    }
    return (System.nanoTime() - start) / 1e3 / count;
  }
}
