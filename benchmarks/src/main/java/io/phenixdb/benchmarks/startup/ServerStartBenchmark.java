package io.phenixdb.benchmarks.startup;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.launch.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * From the start of a server's process to the line with its URL, over an empty database in files;
 * and the memory that the process has resident a while after. With the launcher's flags and the
 * cache of loaded classes that it makes.
 */
public final class ServerStartBenchmark implements Benchmark {
  private static final Goal SECONDS = Goal.atMost(1.5);
  private static final Goal MEGABYTES = Goal.atMost(150);
  private static final long IDLE_NANOS = 2_000_000_000;

  @Override
  public String name() {
    return "server-start";
  }

  /** A start; the memory is NaN where the system does not tell it. */
  private record Start(double seconds, double residentMegabytes) {}

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    String root = System.getProperty("phenix.root");
    JavaLaunch plain = JavaLaunch.of(root == null ? null : Path.of(root));
    Path cache = root == null ? null : cache(Path.of(root));
    JavaLaunch launch = cache == null ? plain : plain.quick();
    List<String> flags = cache == null ? List.of() : List.of("-XX:AOTCache=" + cache);
    Path data = bench.newDirectory("server").resolve("db");
    int starts = bench.scale().starts();
    double[] seconds = new double[starts];
    double[] megabytes = new double[starts];
    start(launch, flags, data, bench);
    for (int i = 0; i < starts; i++) {
      Start start = start(launch, flags, data, bench);
      seconds[i] = start.seconds;
      megabytes[i] = start.residentMegabytes;
    }
    String with = cache == null ? "" : ", AOT cache";
    List<Measurement> measurements = new ArrayList<>();
    measurements.add(
        Measurement.of("server start" + with, SqlEngines.PHENIX, Summary.of(seconds), "s")
            .withGoal(SECONDS));
    if (!Double.isNaN(megabytes[0])) {
      measurements.add(
          Measurement.of("memory of an idle server", SqlEngines.PHENIX, Summary.of(megabytes), "MB")
              .withGoal(MEGABYTES));
    }
    return measurements;
  }

  /** The cache that the launcher made when it built, or null. */
  private static @Nullable Path cache(Path root) throws IOException {
    Path state = root.resolve(".phenix/builds");
    if (!Files.isDirectory(state)) {
      return null;
    }
    try (var files = Files.walk(state, 2)) {
      return files
          .filter(file -> file.toString().endsWith(".aot"))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElse(null);
    }
  }

  private static Start start(JavaLaunch launch, List<String> flags, Path data, Workbench bench)
      throws IOException {
    List<String> command =
        launch.command(flags, Main.class, "server", "--data", data.toString(), "--port", "0");
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      String line = output.readLine();
      while (line != null && !line.contains("jdbc:phenix:")) {
        line = output.readLine();
      }
      double seconds = (System.nanoTime() - start) / 1e9;
      if (line == null) {
        throw new IOException("the server did not start: " + String.join(" ", command));
      }
      if (!bench.scale().isQuick()) {
        LockSupport.parkNanos(IDLE_NANOS);
      }
      return new Start(seconds, residentMegabytes(process.pid()));
    } finally {
      process.destroy();
      int unused = JavaLaunch.exitCode(process);
    }
  }

  private static double residentMegabytes(long pid) throws IOException {
    Path status = Path.of("/proc", Long.toString(pid), "status");
    if (Files.exists(status)) {
      for (String line : Files.readAllLines(status)) {
        if (line.startsWith("VmRSS:")) {
          return Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024.0;
        }
      }
    }
    return Double.NaN;
  }
}
