package io.phenixdb.benchmarks.remote;

import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.server.demo.LocalCluster;
import io.phenixdb.server.demo.LocalCluster.Place;
import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.sqltests.network.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Local server processes with shards, for pgbench.
 *
 * @param server the PostgreSQL port of shard 0's first leader
 */
record PgbenchCluster(LocalCluster nodes, DatabaseServer server) implements AutoCloseable {
  static final List<String> FLAGS = List.of("-Xms1g", "-Xmx1g", ServerCpu.FLAG);

  /** Starts nodes that reach each other directly, or else through a network. */
  static PgbenchCluster start(Workbench bench, int size, int shards, @Nullable Network network)
      throws Exception {
    List<Integer> ports = LocalCluster.freePorts(3 * size);
    List<String> flags = bench.serverFlags(FLAGS);
    List<Place> places = new ArrayList<>();
    for (int node = 0; node < size; node++) {
      places.add(
          new Place(
              ports.get(3 * node),
              network == null ? "127.0.0.1:" + ports.get(3 * node + 1) : network.address(node),
              network == null
                  ? flags
                  : Stream.concat(flags.stream(), Stream.of(network.flag(node))).toList(),
              NodeProcess.ownClassPath(),
              List.of("--postgres-port", ports.get(3 * node + 2).toString())));
    }
    // A quick run shares the machine with tests, where a stalled leader must not cause a failover.
    List<String> options =
        bench.scale().isQuick() ? List.of("--election-timeout-ms=3000") : List.of();
    LocalCluster nodes = LocalCluster.startAt(bench.newDirectory("cluster"), places, options);
    try {
      addShards(nodes, shards);
      String leader = nodes.leader().id();
      int port = ports.get(3 * (Integer.parseInt(leader) - 1) + 2);
      String url = "jdbc:postgresql://127.0.0.1:%s/node%s?user=postgres".formatted(port, leader);
      return new PgbenchCluster(nodes, new DatabaseServer(size + " nodes", url, port, nodes));
    } catch (SQLException | RuntimeException e) {
      nodes.close();
      throw e;
    }
  }

  private static void addShards(LocalCluster nodes, int shards) throws SQLException {
    try (Connection connection = DriverManager.getConnection(nodes.url());
        Statement admin = connection.createStatement()) {
      admin.execute("ALTER DATABASE ADD SHARDS " + shards);
    }
  }

  /** How often a replica has become a leader so far. */
  long elections() throws IOException {
    long count = 0;
    for (NodeProcess node : nodes.nodes()) {
      count +=
          Files.readAllLines(node.log()).stream()
              .filter(line -> line.contains("this node leads "))
              .count();
    }
    if (count == 0) {
      throw new IOException("the logs of the nodes name no leader");
    }
    return count;
  }

  @Override
  public void close() throws InterruptedException {
    nodes.close();
  }
}
