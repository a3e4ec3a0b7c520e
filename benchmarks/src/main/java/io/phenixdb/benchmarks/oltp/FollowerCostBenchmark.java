package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rate of four writers on a server with the change feed and a follower, against that on a
 * server with neither. The servers take turns with equal work, so that noise affects both alike.
 */
public final class FollowerCostBenchmark implements Benchmark {
  private static final int CLIENTS = 4;
  private static final int ROWS_PER_CLIENT = 25_000;
  private static final Duration TURN = Duration.ofSeconds(1);
  private static final int WARM_UPS = 25;
  private static final int ROUNDS = 21;

  @Override
  public String name() {
    return "follower-cost";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    try (Side plain = new Side(bench, false);
        Side followed = new Side(bench, true)) {
      int single = warmUp(bench, plain, followed, 1);
      int several = warmUp(bench, plain, followed, 10);
      measurements.addAll(compare(bench, plain, followed, single, 1));
      measurements.addAll(compare(bench, plain, followed, several, 10));
    }
    return measurements;
  }

  /** Lets both servers compile their code, and returns a client's commits in a turn. */
  private static int warmUp(Workbench bench, Side plain, Side followed, int updates)
      throws Exception {
    int commits = 20;
    for (int i = 0; !bench.scale().isQuick() && i < WARM_UPS; i++) {
      commits = (int) Math.max(1, commits * TURN.toNanos() / plain.turn(commits, updates).nanos());
      var _ = followed.turn(commits, updates);
    }
    return commits;
  }

  private static List<Measurement> compare(
      Workbench bench, Side plain, Side followed, int commits, int updates) throws Exception {
    List<Turn> without = new ArrayList<>();
    List<Turn> with = new ArrayList<>();
    int rounds = bench.scale().isQuick() ? 2 : ROUNDS;
    for (int i = 0; i < 2 * rounds; i++) {
      if (i % 4 == 0 || i % 4 == 3) {
        without.add(plain.turn(commits, updates));
      } else {
        with.add(followed.turn(commits, updates));
      }
    }
    String load = updates == 1 ? "commits of 1 update" : "commits of " + updates + " updates";
    double[] shares =
        IntStream.range(0, rounds)
            .mapToDouble(i -> 100.0 * without.get(i).nanos() / with.get(i).nanos())
            .toArray();
    List<Measurement> measurements = new ArrayList<>();
    measurements.addAll(figures(load + ", alone", without, commits));
    measurements.addAll(figures(load + ", followed", with, commits));
    measurements.add(
        Measurement.of(
                load + ", followed against alone", SqlEngines.PHENIX, Summary.of(shares), "%")
            .withGoal(Goal.atLeast(90)));
    return measurements;
  }

  private static List<Measurement> figures(String name, List<Turn> turns, int commitsPerClient) {
    double commits = (double) CLIENTS * commitsPerClient;
    return List.of(
        Measurement.of(
            name,
            SqlEngines.PHENIX,
            Summary.of(turns.stream().mapToDouble(turn -> commits * 1e9 / turn.nanos()).toArray()),
            "commits/s"),
        Measurement.single(
            name + ", server CPU time of each",
            SqlEngines.PHENIX,
            turns.stream().mapToLong(Turn::cpuNanos).sum() / 1e3 / commits / turns.size(),
            "µs"));
  }

  /**
   * One turn.
   *
   * @param nanos until the writers were done
   * @param cpuNanos of the server, until the follower had all rows
   */
  private record Turn(long nanos, long cpuNanos) {}

  /** A server with its writers. */
  private static final class Side implements AutoCloseable {
    private final DatabaseServer server;
    private final ProcessHandle process;
    private final @Nullable SlotFollower follower;
    private final List<Connection> clients = new ArrayList<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private long turns;

    Side(Workbench bench, boolean followed) throws IOException, SQLException {
      Path directory = bench.newDirectory("follower");
      if (followed) {
        Files.writeString(
            Files.createDirectory(directory.resolve("data")).resolve("settings.properties"),
            "change_feed = on\n");
      }
      List<ProcessHandle> others = ProcessHandle.current().children().toList();
      server =
          ServerProcess.phenixForPostgres(
              directory,
              bench.scale().isQuick()
                  ? List.of("-XX:TieredStopAtLevel=1")
                  : List.of("-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch"));
      process =
          ProcessHandle.current()
              .children()
              .filter(child -> !others.contains(child))
              .findAny()
              .orElseThrow();
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(DriverManager.getConnection(server.url()));
      }
      try (Statement statement = clients.getFirst().createStatement()) {
        statement.execute(
            "CREATE TABLE t (id INT PRIMARY KEY, k INT NOT NULL, c VARCHAR(120), pad VARCHAR(60))");
        statement.execute(
            "INSERT INTO t SELECT i, 0, repeat(md5(i::text), 3), md5((-i)::text) FROM generate_series(0, %s) AS g (i)"
                .formatted(CLIENTS * ROWS_PER_CLIENT - 1));
      }
      follower = followed ? new SlotFollower(server.url()) : null;
    }

    Turn turn(int commits, int updates) throws InterruptedException, ExecutionException {
      long cpu = cpuNanos();
      long start = System.nanoTime();
      List<Future<?>> writers = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        int client = i;
        Random random = new Random(turns++);
        writers.add(threads.submit(() -> write(client, commits, updates, random)));
      }
      for (Future<?> writer : writers) {
        writer.get();
      }
      long nanos = System.nanoTime() - start;
      if (follower != null) {
        follower.await(CLIENTS * commits * updates);
      }
      return new Turn(nanos, cpuNanos() - cpu);
    }

    /** Each client has its own rows, and a transaction changes none of them twice. */
    private boolean write(int client, int commits, int updates, Random random) throws SQLException {
      Connection connection = clients.get(client);
      connection.setAutoCommit(updates == 1);
      int stride = ROWS_PER_CLIENT / updates;
      try (PreparedStatement update =
          connection.prepareStatement("UPDATE t SET k = k + 1 WHERE id = ?")) {
        for (int commit = 0; commit < commits; commit++) {
          for (int i = 0; i < updates; i++) {
            update.setInt(1, client * ROWS_PER_CLIENT + i * stride + random.nextInt(stride));
            update.executeUpdate();
          }
          if (updates > 1) {
            connection.commit();
          }
        }
      }
      return true;
    }

    private long cpuNanos() {
      return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    @Override
    public void close() throws Exception {
      try (server;
          threads;
          follower) {
        for (Connection client : clients) {
          client.close();
        }
      }
    }
  }
}
