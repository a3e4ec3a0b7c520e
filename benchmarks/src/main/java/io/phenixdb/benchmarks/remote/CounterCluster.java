package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.LocalCluster.Place;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Three server processes with a distributed table of counters and a client. The balancer is off.
 *
 * @param spare the place of a fourth node
 */
record CounterCluster(LocalCluster servers, Statement admin, ShardClient client, Place spare) {
  static final String NEW_NODE = "4";

  /** What is measured on the cluster. */
  interface Scenario {
    List<Measurement> run(CounterCluster cluster) throws Exception;
  }

  /** Runs a scenario on a new cluster, and checks that each update was applied once. */
  static List<Measurement> measure(Workbench bench, int shards, Scenario scenario)
      throws Exception {
    int rows = bench.scale().isQuick() ? 2_000 : 100_000;
    List<Place> places =
        new ArrayList<>(
            Place.inZones(List.of("a", "b", "c", "d"), bench.serverFlags(List.of("-Xmx1g"))));
    Place spare = places.removeLast();
    // A quick run shares the machine with tests, where a stalled leader must not cause a failover.
    List<String> options =
        bench.scale().isQuick() ? List.of("--election-timeout-ms=3000") : List.of();
    try (LocalCluster servers =
            LocalCluster.startAt(bench.newDirectory("shard-cluster-" + shards), places, options);
        Connection connection = DriverManager.getConnection(servers.url());
        Statement admin = connection.createStatement()) {
      admin.execute("ALTER DATABASE ADD SHARDS " + shards);
      admin.execute("ALTER DATABASE SET shard_balancing = off");
      admin.execute("CREATE TABLE counter (id INT PRIMARY KEY, n BIGINT) DISTRIBUTED BY (id)");
      admin.execute("INSERT INTO counter SELECT x, 0 FROM generate_series(1, " + rows + ") g (x)");
      try (ShardClient client =
          new ShardClient(servers.url() + ",127.0.0.1:" + spare.port(), rows)) {
        List<Measurement> figures = scenario.run(new CounterCluster(servers, admin, client, spare));
        client.verify();
        return figures;
      }
    }
  }

  void addNode() throws IOException, SQLException {
    servers.startNode(spare);
    admin.execute("ALTER DATABASE ADD NODE '%s' AT '%s'".formatted(NEW_NODE, spare.peerAddress()));
  }

  /** The figures of the client's updates during some work. */
  List<Measurement> during(String name, Operation work) throws Exception {
    ShardClient.Phase phase = client.during(work);
    return List.of(
        figure(name + " in a cluster", phase.seconds(), "s"),
        figure("slowest update while " + name, phase.longestMillis(), "ms")
            .withGoal(Goal.atMost(1_000)),
        figure("straight requests while " + name, phase.straightPercent(), "%")
            .withGoal(Goal.atLeast(90)));
  }

  static Measurement figure(String name, double value, String unit) {
    return Measurement.single(name, SqlEngines.PHENIX, value, unit);
  }
}
