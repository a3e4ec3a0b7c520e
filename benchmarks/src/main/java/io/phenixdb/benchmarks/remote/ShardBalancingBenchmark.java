package io.phenixdb.benchmarks.remote;

import static io.phenixdb.benchmarks.remote.CounterCluster.figure;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.NodeProcess;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** How level the load is after a fourth node has joined three nodes with two shards each. */
public final class ShardBalancingBenchmark implements Benchmark {
  /** Four nodes cannot lead equal numbers of them, so the balancer has to reshard. */
  private static final int SHARDS = 6;

  private static final double MIN_EVENNESS = 0.85;
  private static final Duration MAX_BALANCING = Duration.ofMinutes(3);
  private static final Duration QUICK_BALANCING = Duration.ofSeconds(90);
  private static final double MAX_DEVIATION_PERCENT = 15;
  private static final int WARM_UP_FACTOR = 3;

  private static final String REPLICAS = "COUNT(*)";
  private static final String ROWS = "SUM(row_count)";
  private static final String LEADERS = "COUNT(*) FILTER (WHERE r.role = 'leader')";
  private static final String LED_ROWS = "SUM(row_count) FILTER (WHERE r.role = 'leader')";

  @Override
  public String name() {
    return "balancing";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    return CounterCluster.measure(
        bench,
        SHARDS,
        cluster -> {
          bench.say("adding a node");
          cluster.addNode();
          return figures(cluster, bench.scale().isQuick(), "balancing six shards");
        });
  }

  /** Turns the balancer on, and measures the updates meanwhile and the load afterwards. */
  static List<Measurement> figures(CounterCluster cluster, boolean quick, String phase)
      throws Exception {
    Statement admin = cluster.admin();
    if (quick) {
      // A new node leads nothing until the shards are regrouped.
      admin.execute("ALTER DATABASE SET shard_reshard_seconds = 1");
    }
    List<Measurement> figures =
        new ArrayList<>(
            cluster.during(phase, () -> balance(admin, quick ? QUICK_BALANCING : MAX_BALANCING)));
    String after = " of a node after " + phase;
    figures.add(evenness("replicas" + after, NodeLoad.of(admin, REPLICAS)));
    figures.add(evenness("leaders" + after, NodeLoad.of(admin, LEADERS)));
    figures.add(deviation("stored rows" + after, NodeLoad.of(admin, ROWS)));
    // With uniform keys, the rows that a node leads are its share of the requests.
    figures.add(deviation("led rows" + after, NodeLoad.of(admin, LED_ROWS)));
    figures.add(
        deviation("CPU time" + after, cpuLoad(cluster, Duration.ofMillis(quick ? 500 : 30_000))));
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
        && NodeLoad.of(admin, LED_ROWS).deviationPercent() <= MAX_DEVIATION_PERCENT
        && !rowsAreMoving(admin);
  }

  private static boolean rowsAreMoving(Statement admin) throws SQLException {
    try (ResultSet tables =
        admin.executeQuery("SELECT 1 FROM sys.distributed_tables WHERE moving IS NOT NULL")) {
      return tables.next();
    }
  }

  /** The CPU seconds of the nodes under updates, after a warm-up for the JIT compiler. */
  private static NodeLoad cpuLoad(CounterCluster cluster, Duration time) throws Exception {
    List<NodeProcess> nodes = cluster.servers().nodes();
    cluster.client().during(() -> Thread.sleep(time.multipliedBy(WARM_UP_FACTOR)));
    List<Duration> before = nodes.stream().map(NodeProcess::cpuTime).toList();
    cluster.client().during(() -> Thread.sleep(time));
    return new NodeLoad(
        IntStream.range(0, nodes.size())
            .mapToDouble(node -> nodes.get(node).cpuTime().minus(before.get(node)).toNanos() / 1e9)
            .summaryStatistics());
  }

  private static Measurement evenness(String name, NodeLoad load) {
    return figure(name + ", fewest / most", load.evenness(), "x")
        .withGoal(Goal.atLeast(MIN_EVENNESS));
  }

  private static Measurement deviation(String name, NodeLoad load) {
    return figure(name + ", deviation from the mean", load.deviationPercent(), "%")
        .withGoal(Goal.atMost(MAX_DEVIATION_PERCENT));
  }
}
