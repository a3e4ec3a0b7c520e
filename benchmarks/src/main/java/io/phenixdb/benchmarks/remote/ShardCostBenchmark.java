package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.remote.ShardWork.Kind;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.LocalCluster.Place;
import io.phenixdb.server.demo.NodeProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The CPU time of a transaction on all nodes of a cluster together, beside that on one server. 32
 * clients of pgbench use the PostgreSQL port of one node.
 */
public final class ShardCostBenchmark implements Benchmark {
  private static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", ServerCpu.FLAG);
  private static final int WARM_UP_ROUNDS = 4;
  private static final int WARM_UP_SECONDS = 5;
  private static final int MEASURED_SECONDS = 10;

  private static final Layout SERVER = new Layout("1 node", 1, 0);
  private static final Layout SMALL = new Layout("3 nodes", 3, 3);
  private static final Layout LARGE = new Layout("5 nodes", 5, 24);

  private record Layout(String name, int nodes, int shards) {}

  @Override
  public String name() {
    return "cost";
  }

  /** Whether this machine has what the benchmark needs. */
  public static boolean canRun() {
    return Pgbench.isInstalled() && ServerCpu.isAvailable();
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    if (!canRun()) {
      bench.say("cost is left out: it needs pgbench and Linux");
      return List.of();
    }
    List<Measurement> figures = new ArrayList<>();
    Map<Kind, Double> server = measure(bench, SERVER, figures);
    Map<Kind, Double> small = measure(bench, SMALL, figures);
    Map<Kind, Double> large = bench.scale().isQuick() ? Map.of() : measure(bench, LARGE, figures);
    for (Kind kind : Kind.values()) {
      compare(kind, "3 nodes / 1 node", small, server, kind.goal, figures);
      compare(kind, "5 nodes / 3 nodes", large, small, Goal.atMost(1.25), figures);
    }
    return figures;
  }

  private static void compare(
      Kind kind,
      String name,
      Map<Kind, Double> costs,
      Map<Kind, Double> base,
      Goal goal,
      List<Measurement> figures) {
    if (costs.get(kind) instanceof Double cost && base.get(kind) instanceof Double unit) {
      figures.add(
          Measurement.single(kind.title + ", ratio", name, cost / unit, "x").withGoal(goal));
    }
  }

  /** The microseconds of each kind; empty if the layout is not wanted. */
  private static Map<Kind, Double> measure(
      Workbench bench, Layout layout, List<Measurement> figures) throws Exception {
    Map<Kind, Double> costs = new EnumMap<>(Kind.class);
    if (!bench.wants(layout.name())) {
      return costs;
    }
    boolean quick = bench.scale().isQuick();
    int seconds = quick ? 1 : MEASURED_SECONDS;
    bench.say(layout.name());
    try (DatabaseServer server = start(bench, layout);
        ShardWork work =
            new ShardWork(
                server, bench.newDirectory("scripts"), layout.shards(), quick ? 2_000 : 100_000)) {
      for (int round = 0; !quick && round < WARM_UP_ROUNDS; round++) {
        for (Kind kind : Kind.values()) {
          var _ = work.run(kind, WARM_UP_SECONDS);
        }
      }
      ServerCpu cpu = new ServerCpu();
      for (Kind kind : Kind.values()) {
        long before = cpu.micros();
        long count = work.run(kind, seconds);
        costs.put(kind, (double) (cpu.micros() - before) / count);
        figures.add(
            Measurement.single(
                kind.title + ", CPU",
                layout.name(),
                Objects.requireNonNull(costs.get(kind)),
                "us"));
        figures.add(Measurement.single(kind.title, layout.name(), (double) count / seconds, "1/s"));
      }
      work.verify();
    }
    return costs;
  }

  private static DatabaseServer start(Workbench bench, Layout layout) throws Exception {
    if (layout.shards() == 0) {
      return ServerProcess.phenixForPostgres(bench.newDirectory("cost"), FLAGS);
    }
    List<Integer> ports = LocalCluster.freePorts(3 * layout.nodes());
    List<Place> places = new ArrayList<>();
    for (int node = 0; node < layout.nodes(); node++) {
      places.add(
          new Place(
              ports.get(3 * node),
              "127.0.0.1:" + ports.get(3 * node + 1),
              FLAGS,
              NodeProcess.ownClassPath(),
              List.of("--postgres-port", ports.get(3 * node + 2).toString())));
    }
    // A quick run shares the machine with tests, where a stalled leader must not cause a failover.
    List<String> options =
        bench.scale().isQuick() ? List.of("--election-timeout-ms=3000") : List.of();
    LocalCluster cluster = LocalCluster.startAt(bench.newDirectory("cost"), places, options);
    try {
      addShards(cluster, layout.shards());
      String leader = cluster.leader().id();
      int port = ports.get(3 * (Integer.parseInt(leader) - 1) + 2);
      String url = "jdbc:postgresql://127.0.0.1:%d/node%s?user=postgres".formatted(port, leader);
      return new DatabaseServer(layout.name(), url, port, cluster);
    } catch (SQLException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  private static void addShards(LocalCluster cluster, int shards) throws SQLException {
    try (Connection connection = DriverManager.getConnection(cluster.url());
        Statement admin = connection.createStatement()) {
      admin.execute("ALTER DATABASE ADD SHARDS " + shards);
    }
  }
}
