package io.phenixdb.server.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Nodes in processes of their own on the loopback address, for demos, measurements and faults.
 * Confined to one thread.
 */
public final class LocalCluster implements AutoCloseable {
  private static final int NODES = 3;
  private static final int FIRST_PORT = 10_000;
  private static final int FIRST_EPHEMERAL_PORT = 32_768;
  private static final int PORT_ATTEMPTS = 1_000;

  private final Path folder;
  private final List<String> options;
  private final List<String> peers = new ArrayList<>();
  private final List<NodeProcess> nodes = new ArrayList<>();

  /**
   * Where a node runs.
   *
   * @param port for clients
   * @param peerAddress host and port for the other nodes
   * @param flags for its JVM, after those of this one
   * @param classPath of its JVM
   * @param options for its {@code ./phenix server}, after those of all nodes
   */
  public record Place(
      int port, String peerAddress, List<String> flags, String classPath, List<String> options) {
    /** Free ports for one node in each of some zones. */
    public static List<Place> inZones(List<String> zones, List<String> flags) throws IOException {
      Iterator<Integer> ports = freePorts(2 * zones.size()).iterator();
      List<Place> places = new ArrayList<>();
      for (String zone : zones) {
        places.add(
            new Place(
                ports.next(),
                "127.0.0.1:" + ports.next(),
                flags,
                NodeProcess.ownClassPath(),
                List.of("--zone", zone)));
      }
      return places;
    }
  }

  private LocalCluster(Path folder, List<String> options) {
    this.folder = folder;
    this.options = options;
  }

  /**
   * Starts three nodes; returns when all accept connections. The caller closes them.
   *
   * @param folder for their databases and logs
   * @param flags for their JVMs, after those of this one
   * @param options for {@code ./phenix server}
   */
  public static LocalCluster start(Path folder, List<String> flags, List<String> options)
      throws IOException, InterruptedException {
    List<Integer> ports = freePorts(2 * NODES);
    List<Place> places = new ArrayList<>();
    for (int i = 0; i < NODES; i++) {
      places.add(
          new Place(
              ports.get(i),
              "127.0.0.1:" + ports.get(NODES + i),
              flags,
              NodeProcess.ownClassPath(),
              List.of()));
    }
    return startAt(folder, places, options);
  }

  /** The same with nodes that differ. */
  public static LocalCluster startAt(Path folder, List<Place> places, List<String> options)
      throws IOException, InterruptedException {
    Files.createDirectories(folder);
    LocalCluster cluster = new LocalCluster(folder, options);
    places.forEach(cluster::list);
    try {
      for (Place place : places) {
        cluster.launch(place);
      }
      for (NodeProcess node : cluster.nodes) {
        node.awaitServing();
      }
      return cluster;
    } catch (IOException | RuntimeException e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts one more node, and returns when it is ready for ADD NODE or REPLACE NODE. */
  public NodeProcess startNode(Place place) throws IOException {
    list(place);
    launch(place);
    nodes.getLast().awaitServing();
    return nodes.getLast();
  }

  private void list(Place place) {
    peers.add((peers.size() + 1) + "=" + place.peerAddress());
  }

  private void launch(Place place) throws IOException {
    List<String> all = new ArrayList<>(options);
    all.addAll(place.options());
    all.addAll(List.of("--cluster-peers", String.join(",", peers)));
    String id = Integer.toString(nodes.size() + 1);
    nodes.add(new NodeProcess(id, folder, place.port(), place.flags(), all, place.classPath()));
  }

  /**
   * Distinct free ports of the loopback address. They lie below the ephemeral range, so that no
   * outgoing connection takes one while its node starts or is down.
   */
  public static List<Integer> freePorts(int count) throws IOException {
    List<Integer> ports =
        ThreadLocalRandom.current()
            .ints(PORT_ATTEMPTS, FIRST_PORT, FIRST_EPHEMERAL_PORT)
            .distinct()
            .filter(LocalCluster::isFree)
            .limit(count)
            .boxed()
            .toList();
    if (ports.size() < count) {
      throw new IOException("cannot find " + count + " free ports on the loopback address");
    }
    return ports;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /** For connections to the leader. */
  public String url() {
    List<String> hosts = nodes.stream().map(NodeProcess::address).toList();
    return "jdbc:phenix://" + String.join(",", hosts);
  }

  /** The nodes, by their ids from 1. */
  public List<NodeProcess> nodes() {
    return nodes;
  }

  /** The node that leads now. */
  public NodeProcess leader() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url());
        Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT node_id FROM sys.nodes WHERE role = 'leader'")) {
      if (!rows.next()) {
        throw new SQLException("no node leads");
      }
      return nodes.get(rows.getInt(1) - 1);
    }
  }

  /** Has the nodes stop as on a signal of the operator. */
  @Override
  public void close() throws InterruptedException {
    for (NodeProcess node : nodes) {
      node.stop();
    }
  }
}
