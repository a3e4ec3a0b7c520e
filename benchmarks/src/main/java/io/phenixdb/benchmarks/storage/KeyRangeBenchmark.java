package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Sampling;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.measure.Throughput;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A range of 100 keys in tables of one and of ten million rows, which were inserted in the order of
 * their keys or in a scattered order. The database is embedded and in files.
 */
public final class KeyRangeBenchmark implements Benchmark {
  private static final int RANGE_ROWS = 100;
  private static final int GROWTH = 10;

  /** A prime above every table size, so that its multiples visit all keys. */
  private static final long STRIDE = 2_654_435_761L;

  private static final Sampling SAMPLING = new Sampling(1_500, 500, 3);

  @Override
  public String name() {
    return "key-range";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    int rows = GROWTH * bench.scale().rows();
    for (boolean scattered : new boolean[] {false, true}) {
      String name = "range of 100 keys, inserted " + (scattered ? "scattered" : "in order");
      Summary small = micros(bench, rows, scattered);
      Summary large = micros(bench, GROWTH * rows, scattered);
      measurements.add(
          Measurement.of(name + ", " + rows + " rows", SqlEngines.PHENIX, small, "us"));
      measurements.add(
          Measurement.of(name + ", " + GROWTH * rows + " rows", SqlEngines.PHENIX, large, "us"));
      measurements.add(
          Measurement.single(
                  name + ", growth", SqlEngines.PHENIX, large.median() / small.median(), "x")
              .withGoal(Goal.atMost(1.5)));
    }
    return measurements;
  }

  private static Summary micros(Workbench bench, int rows, boolean scattered) throws Exception {
    bench.say(rows + " rows");
    SplittableRandom random = new SplittableRandom(42);
    try (Connection connection = SqlEngines.phenixOnDisk(bench.newDirectory("range")).connect()) {
      load(connection, rows, scattered ? STRIDE : 1);
      try (PreparedStatement select =
          connection.prepareStatement("SELECT id, amount FROM entry WHERE id BETWEEN ? AND ?")) {
        Operation range = () -> read(select, random.nextInt(rows - RANGE_ROWS));
        Sampling sampling = bench.scale().isQuick() ? bench.scale().sampling() : SAMPLING;
        return Throughput.measure(List.of(range), sampling).perSecond().dividing(1e6);
      }
    }
  }

  private static void load(Connection connection, int rows, long stride) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE entry (id BIGINT PRIMARY KEY, amount BIGINT NOT NULL)");
      statement.execute(
          "INSERT INTO entry SELECT k, 3 * k FROM (SELECT CAST(i AS BIGINT) * %s %% %s AS k FROM generate_series(1, %s) g(i)) AS ids"
              .formatted(stride, rows, rows));
      statement.execute("CHECKPOINT");
    }
  }

  private static void read(PreparedStatement select, long first) throws SQLException {
    select.setLong(1, first);
    select.setLong(2, first + RANGE_ROWS - 1);
    long sum = 0;
    try (ResultSet rows = select.executeQuery()) {
      while (rows.next()) {
        sum += rows.getLong(2) - 2 * rows.getLong(1);
      }
    }
    if (sum != RANGE_ROWS * (2 * first + RANGE_ROWS - 1) / 2) {
      throw new IllegalStateException("the range from " + first + " has other rows");
    }
  }
}
