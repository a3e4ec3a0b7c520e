package io.phenixdb.benchmarks.remote;

import static io.phenixdb.benchmarks.remote.CounterCluster.figure;

import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Shards on server processes: commits on one and two shards, and the updates of one client while a
 * shard is split, a replica is moved, and the balancer fills a fourth node.
 */
public final class ShardClusterBenchmark implements Benchmark {
  /** After the split, four nodes can have equal numbers of replicas and of leaders. */
  private static final int SHARDS = 7;

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    return CounterCluster.measure(bench, SHARDS, cluster -> run(bench, cluster));
  }

  private static List<Measurement> run(Workbench bench, CounterCluster cluster) throws Exception {
    boolean quick = bench.scale().isQuick();
    Statement admin = cluster.admin();
    admin.execute("ALTER DATABASE MOVE SHARD 1 LEADER TO '1'");
    admin.execute("ALTER DATABASE MOVE SHARD 2 LEADER TO '2'");
    bench.say("commits");
    List<Measurement> figures =
        new ArrayList<>(commits(admin, cluster.client(), quick ? 50 : 1_500));
    ShardClient.Phase rest = cluster.client().during(() -> Thread.sleep(quick ? 500 : 5_000));
    figures.add(
        figure("straight requests at rest", rest.straightPercent(), "%")
            .withGoal(Goal.atLeast(99)));
    bench.say("splitting");
    figures.addAll(
        cluster.during("splitting", () -> admin.execute("ALTER DATABASE SPLIT SHARD 1")));
    bench.say("adding a node");
    cluster.addNode();
    String move = "ALTER DATABASE MOVE SHARD 2 FROM '2' TO '" + CounterCluster.NEW_NODE + "'";
    figures.addAll(cluster.during("moving", () -> admin.execute(move)));
    figures.addAll(ShardBalancingBenchmark.figures(cluster, quick, "balancing"));
    return figures;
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

  private static List<Integer> numbers(Statement admin, String sql) throws SQLException {
    List<Integer> numbers = new ArrayList<>();
    try (ResultSet rows = admin.executeQuery(sql)) {
      while (rows.next()) {
        numbers.add(rows.getInt(1));
      }
    }
    return numbers;
  }
}
