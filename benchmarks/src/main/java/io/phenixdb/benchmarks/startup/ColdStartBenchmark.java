package io.phenixdb.benchmarks.startup;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.sql.ItemTable;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * From the start of a process to the first row of a query over a database in files, with the
 * launcher's flags and class path; and the same with a cache of loaded classes ({@code
 * -XX:AOTCache}) that a first run made. Then the process scans 600,000 rows for the first time.
 * Files are in the page cache.
 */
public final class ColdStartBenchmark implements Benchmark {
  private static final Goal GOAL = Goal.atMost(0.7);
  private static final int MAX_ROWS = 10_000;
  private static final Goal SCAN_GOAL = Goal.atMost(0.2);

  /** Rows that are scanned, for each row of the suite's tables. */
  private static final int SCANNED_FACTOR = 6;

  private static final String SCAN =
      "SELECT kind, COUNT(*), SUM(amount) FROM sale WHERE amount < 900 GROUP BY kind";

  @Override
  public String name() {
    return "cold-start";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    Path directory = bench.newDirectory("start");
    SqlEngine engine = SqlEngines.phenixOnDisk(directory);
    int rows = Math.min(MAX_ROWS, bench.scale().rows());
    try (Connection connection = engine.connect()) {
      ItemTable.create(connection);
      ItemTable.insert(connection, 0, rows);
      createSales(connection, SCANNED_FACTOR * bench.scale().rows());
    }
    String root = System.getProperty("phenix.root");
    JavaLaunch launch = JavaLaunch.of(root == null ? null : Path.of(root));
    String[] arguments = {engine.url(), "SELECT name FROM item WHERE id = " + rows / 2, SCAN};
    List<Measurement> measurements = new ArrayList<>();
    bench.say("plain");
    measurements.addAll(
        measure("cold start to the first row", launch, List.of(), arguments, bench));
    Path cache = makeCache(directory.resolve("classes.aot"), launch.quick(), arguments, bench);
    if (cache != null) {
      bench.say("with an AOT cache");
      List<String> flags = List.of("-XX:AOTCache=" + cache);
      measurements.addAll(
          measure(
              "cold start to the first row, AOT cache", launch.quick(), flags, arguments, bench));
    }
    if (root != null && !bench.scale().isQuick()) {
      bench.say("the console");
      measurements.add(console(Path.of(root), arguments, bench.scale().starts()));
    }
    return measurements;
  }

  private static void createSales(Connection connection, int rows) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE sale (kind INTEGER, amount INTEGER)");
      statement.execute(
          "INSERT INTO sale SELECT i % 7, i % 997 FROM GENERATE_SERIES(1, " + rows + ") AS s (i)");
    }
  }

  /** All of {@code ./phenix sql URL -e QUERY}; a first run may have to record classes. */
  private static Measurement console(Path root, String[] arguments, int starts) throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(
                root.resolve("phenix").toString(), "sql", arguments[0], "-e", arguments[1])
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    Operation start =
        () -> {
          int code = JavaLaunch.exitCode(command.start());
          if (code != 0) {
            throw new IOException("exit code " + code + " of " + command.command());
          }
        };
    Summary seconds = Rounds.measure(start, 2, starts).seconds();
    return Measurement.of("./phenix sql, from start to end", SqlEngines.PHENIX, seconds, "s");
  }

  /** What a start took until the first row, and the scan after it. */
  private record FirstRowTimes(double seconds, double cpuSeconds, double scanSeconds) {}

  private static List<Measurement> measure(
      String name, JavaLaunch launch, List<String> flags, String[] arguments, Workbench bench)
      throws IOException {
    int starts = bench.scale().starts();
    if (starts > 1) {
      start(launch, flags, arguments);
    }
    double[] seconds = new double[starts];
    double[] cpuSeconds = new double[starts];
    double[] scanSeconds = new double[starts];
    for (int i = 0; i < starts; i++) {
      FirstRowTimes times = start(launch, flags, arguments);
      seconds[i] = times.seconds;
      cpuSeconds[i] = times.cpuSeconds;
      scanSeconds[i] = times.scanSeconds;
    }
    return List.of(
        Measurement.of(name, SqlEngines.PHENIX, Summary.of(seconds), "s").withGoal(GOAL),
        Measurement.of(name + ", CPU", SqlEngines.PHENIX, Summary.of(cpuSeconds), "s"),
        Measurement.of(
                name + ", then the first scan", SqlEngines.PHENIX, Summary.of(scanSeconds), "s")
            .withGoal(SCAN_GOAL));
  }

  /** Trains a cache; null where classes do not come from jars, which a cache asks for. */
  private static @Nullable Path makeCache(
      Path cache, JavaLaunch launch, String[] arguments, Workbench bench) throws IOException {
    if (!launch.classPath().contains(".jar") || launch.classPath().contains("/target/classes")) {
      return null;
    }
    bench.say("making an AOT cache");
    start(launch, List.of("-XX:AOTCacheOutput=" + cache), arguments);
    return Files.exists(cache) ? cache : null;
  }

  private static FirstRowTimes start(JavaLaunch launch, List<String> flags, String[] arguments)
      throws IOException {
    List<String> command = launch.command(flags, FirstRow.class, arguments);
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    double seconds = Double.NaN;
    double cpuSeconds = Double.NaN;
    double scanSeconds = Double.NaN;
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.startsWith(FirstRow.MARK)) {
          seconds = (System.nanoTime() - start) / 1e9;
        } else if (line.startsWith(FirstRow.CPU_MARK)) {
          cpuSeconds = Long.parseLong(line.substring(FirstRow.CPU_MARK.length())) / 1e9;
        } else if (line.startsWith(FirstRow.SECOND_MARK)) {
          scanSeconds = Long.parseLong(line.substring(FirstRow.SECOND_MARK.length())) / 1e9;
        }
      }
    }
    int code = JavaLaunch.exitCode(process);
    if (code != 0 || Double.isNaN(seconds + cpuSeconds + scanSeconds)) {
      throw new IOException("exit code " + code + " of " + String.join(" ", command));
    }
    return new FirstRowTimes(seconds, cpuSeconds, scanSeconds);
  }
}
