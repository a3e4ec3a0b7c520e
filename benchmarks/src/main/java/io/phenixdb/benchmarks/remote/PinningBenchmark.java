package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;

/**
 * The 99th percentile of lookups by key on a server with {@code pin_threads}, with {@code
 * lock_memory} and with neither. The three take turns on one server, so that noise hits them alike.
 */
public final class PinningBenchmark implements Benchmark {
  private static final String NEITHER = "neither";
  private static final List<String> SETTINGS = List.of(NEITHER, "pin_threads", "lock_memory");
  private static final int ROWS = 100_000;
  private static final int ROUNDS = 7;
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final Duration TURN = Duration.ofMillis(1_500);

  @Override
  public String name() {
    return "pinning";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    try (DatabaseServer server =
            ServerProcess.phenix(bench.newDirectory("pinning"), List.of("-Xms512m", "-Xmx512m"));
        Connection connection = server.connect();
        Statement admin = connection.createStatement();
        Connection first = server.connect();
        Connection second = server.connect()) {
      admin.execute("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT)");
      admin.execute("INSERT INTO account SELECT x, x FROM generate_series(1, " + ROWS + ") g (x)");
      List<Connection> clients = List.of(first, second);
      var unused = lookUp(clients, WARM_UP);
      Map<String, List<Latencies>> turns = new LinkedHashMap<>();
      Set<String> refused = new HashSet<>();
      for (int turn = 0; turn < ROUNDS * SETTINGS.size(); turn++) {
        String setting = SETTINGS.get(turn % SETTINGS.size());
        admin.execute("ALTER SYSTEM RESET ALL");
        if (!setting.equals(NEITHER)) {
          admin.execute("ALTER SYSTEM SET " + setting + " = on");
        }
        if (!(admin.getWarnings() instanceof SQLWarning warning)) {
          turns.computeIfAbsent(setting, key -> new ArrayList<>()).add(lookUp(clients, TURN));
        } else if (refused.add(setting)) {
          bench.say(String.valueOf(warning.getMessage()));
        }
      }
      List<Measurement> figures = new ArrayList<>();
      turns.forEach((setting, times) -> {
        figures.add(percentile("lookup p50, " + setting, times, 0.5));
        figures.add(percentile("lookup p99, " + setting, times, 0.99));
      });
      return figures;
    }
  }

  private static Measurement percentile(String name, List<Latencies> turns, double share) {
    double[] micros = turns.stream().mapToDouble(times -> times.micros(share)).toArray();
    return Measurement.of(name, SqlEngines.PHENIX, Summary.of(micros), "us");
  }

  private static Latencies lookUp(List<Connection> clients, Duration time)
      throws InterruptedException, ExecutionException {
    List<Callable<long[]>> tasks = new ArrayList<>();
    clients.forEach(client -> tasks.add(() -> lookUp(client, time)));
    List<long[]> nanos = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(clients.size())) {
      for (Future<long[]> result : threads.invokeAll(tasks)) {
        nanos.add(result.get());
      }
    }
    return Latencies.of(nanos);
  }

  private static long[] lookUp(Connection client, Duration time) throws SQLException {
    LongStream.Builder nanos = LongStream.builder();
    try (PreparedStatement query =
        client.prepareStatement("SELECT balance FROM account WHERE id = ?")) {
      long end = System.nanoTime() + time.toNanos();
      for (long start = System.nanoTime(); start < end; start = System.nanoTime()) {
        int id = ThreadLocalRandom.current().nextInt(ROWS) + 1;
        query.setInt(1, id);
        try (ResultSet row = query.executeQuery()) {
          if (!row.next() || row.getLong(1) != id) {
            throw new SQLException("a wrong answer for account " + id);
          }
        }
        nanos.add(System.nanoTime() - start);
      }
    }
    return nanos.build().toArray();
  }
}
