package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.LocalCluster.Place;
import io.phenixdb.server.demo.NodeProcess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Shards on server processes: commits on one and two shards, and the updates of one client while a
 * shard is split, a replica is moved, and the balancer fills a fourth node.
 */
public final class ShardClusterBenchmark implements Benchmark {
  /** After the split, four nodes can have equal numbers of replicas and of leaders. */
  private static final int SHARDS = 7;

  private static final int NODES = 4;
  private static final double MIN_EVENNESS = 0.85;
  private static final Duration MAX_BALANCING = Duration.ofMinutes(3);
  private static final Duration QUICK_BALANCING = Duration.ofSeconds(30);
  private static final double MAX_DEVIATION_PERCENT = 15;
  private static final int WARM_UP_FACTOR = 3;

  private static final String REPLICAS = "COUNT(*)";
  private static final String ROWS = "SUM(row_count)";
  private static final String LEADERS = "COUNT(*) FILTER (WHERE r.role = 'leader')";
  private static final String LED_ROWS = "SUM(row_count) FILTER (WHERE r.role = 'leader')";

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    boolean quick = bench.scale().isQuick();
    int rows = quick ? 2_000 : 100_000;
    List<Place> places = Place.inZones(List.of("a", "b", "c", "d"), List.of("-Xmx1g"));
    List<Measurement> figures = new ArrayList<>();
    try (LocalCluster cluster =
            LocalCluster.startAt(
                bench.newDirectory("shard-cluster"), places.subList(0, NODES - 1), List.of());
        Connection connection = DriverManager.getConnection(cluster.url());
        Statement admin = connection.createStatement()) {
      load(admin, rows);
      try (ShardClient client =
          new ShardClient(cluster.url() + ",127.0.0.1:" + places.getLast().port(), rows)) {
        bench.say("commits");
        figures.addAll(commits(admin, client, quick ? 50 : 1_500));
        ShardClient.Phase rest = client.during(() -> Thread.sleep(quick ? 500 : 5_000));
        figures.add(
            figure("straight requests at rest", rest.straightPercent(), "%")
                .withGoal(Goal.atLeast(99)));
        bench.say("splitting");
        figures.addAll(
            figures(
                "splitting", client.during(() -> admin.execute("ALTER DATABASE SPLIT SHARD 1"))));
        bench.say("adding a node");
        cluster.startNode(places.getLast());
        admin.execute(
            "ALTER DATABASE ADD NODE '%d' AT '%s'"
                .formatted(NODES, places.getLast().peerAddress()));
        figures.addAll(moves(admin, client, quick ? QUICK_BALANCING : MAX_BALANCING));
        figures.add(cpuLoad(cluster.nodes(), client, Duration.ofMillis(quick ? 500 : 30_000)));
        client.verify();
      }
    }
    return figures;
  }

  private static void load(Statement admin, int rows) throws SQLException {
    admin.execute("ALTER DATABASE ADD SHARDS " + SHARDS);
    admin.execute("ALTER DATABASE SET shard_balancing = off");
    admin.execute("CREATE TABLE counter (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)");
    admin.execute("INSERT INTO counter SELECT x, 0 FROM generate_series(1, " + rows + ") g (x)");
    admin.execute("ALTER DATABASE MOVE SHARD 1 LEADER TO '1'");
    admin.execute("ALTER DATABASE MOVE SHARD 2 LEADER TO '2'");
  }

  /** The two kinds alternate, after as many commits for the JIT compiler. */
  private static List<Measurement> commits(Statement admin, ShardClient client, int count)
      throws SQLException {
    List<Integer> first = numbers(admin, "SELECT id FROM counter WHERE SHARD_OF(counter) = 1");
    List<Integer> second = numbers(admin, "SELECT id FROM counter WHERE SHARD_OF(counter) = 2");
    long[] oneNanos = new long[count];
    long[] twoNanos = new long[count];
    for (int i = 0; i < 2 * count; i++) {
      oneNanos[i % count] = client.commit(first, first);
      twoNanos[i % count] = client.commit(first, second);
    }
    double one = Latencies.of(List.of(oneNanos)).micros(0.5);
    double two = Latencies.of(List.of(twoNanos)).micros(0.5);
    return List.of(
        figure("commit on one shard, p50", one, "us"),
        figure("commit on two shards, p50", two, "us"),
        figure("commit on two shards / on one", two / one, "x").withGoal(Goal.atMost(2.5)));
  }

  /** Moves the replica that leads shard 2, and then lets the balancer work. */
  private static List<Measurement> moves(Statement admin, ShardClient client, Duration limit)
      throws Exception {
    List<Measurement> figures =
        new ArrayList<>(
            figures(
                "moving",
                client.during(() ->
                    admin.execute("ALTER DATABASE MOVE SHARD 2 FROM '2' TO '" + NODES + "'"))));
    figures.addAll(figures("balancing", client.during(() -> balance(admin, limit))));
    figures.addAll(placement(admin));
    return figures;
  }

  private static void balance(Statement admin, Duration limit)
      throws SQLException, InterruptedException {
    admin.execute("ALTER DATABASE SET shard_balancing = on");
    long start = System.nanoTime();
    while (!isLevel(admin) && System.nanoTime() - start < limit.toNanos()) {
      Thread.sleep(500);
    }
  }

  private static boolean isLevel(Statement admin) throws SQLException {
    return NodeLoad.of(admin, REPLICAS).evenness() >= MIN_EVENNESS
        && NodeLoad.of(admin, LEADERS).evenness() >= MIN_EVENNESS
        && NodeLoad.of(admin, ROWS).deviationPercent() <= MAX_DEVIATION_PERCENT
        && NodeLoad.of(admin, LED_ROWS).deviationPercent() <= MAX_DEVIATION_PERCENT;
  }

  /** With uniform keys, the rows that a node leads are its share of the requests. */
  private static List<Measurement> placement(Statement admin) throws SQLException {
    return List.of(
        evenness("replicas", NodeLoad.of(admin, REPLICAS)),
        evenness("leaders", NodeLoad.of(admin, LEADERS)),
        deviation("stored rows", NodeLoad.of(admin, ROWS)),
        deviation("led rows", NodeLoad.of(admin, LED_ROWS)));
  }

  /** The CPU time of the nodes under updates, after the new one has compiled their code. */
  private static Measurement cpuLoad(List<NodeProcess> nodes, ShardClient client, Duration time)
      throws Exception {
    client.during(() -> Thread.sleep(time.multipliedBy(WARM_UP_FACTOR)));
    List<Duration> before = nodes.stream().map(NodeProcess::cpuTime).toList();
    client.during(() -> Thread.sleep(time));
    return deviation(
        "CPU time",
        new NodeLoad(
            IntStream.range(0, nodes.size())
                .mapToDouble(
                    node -> nodes.get(node).cpuTime().minus(before.get(node)).toNanos() / 1e9)
                .summaryStatistics()));
  }

  private static Measurement evenness(String name, NodeLoad load) {
    return figure(name + " of a node, fewest / most", load.evenness(), "x")
        .withGoal(Goal.atLeast(MIN_EVENNESS));
  }

  private static Measurement deviation(String name, NodeLoad load) {
    return figure(name + " of a node, deviation from the mean", load.deviationPercent(), "%")
        .withGoal(Goal.atMost(MAX_DEVIATION_PERCENT));
  }

  private static List<Integer> numbers(Statement admin, String sql) throws SQLException {
    List<Integer> numbers = new ArrayList<>();
    try (ResultSet rows = admin.executeQuery(sql)) {
      while (rows.next()) {
        numbers.add(rows.getInt(1));
      }
    }
    return numbers;
  }

  private static List<Measurement> figures(String name, ShardClient.Phase phase) {
    return List.of(
        figure(name + " in a cluster", phase.seconds(), "s"),
        figure("slowest update while " + name, phase.longestMillis(), "ms")
            .withGoal(Goal.atMost(1_000)),
        figure("straight requests while " + name, phase.straightPercent(), "%")
            .withGoal(Goal.atLeast(90)));
  }

  private static Measurement figure(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }
}
