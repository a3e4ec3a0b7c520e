package io.phenixdb.sqltests.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The network between the nodes of a cluster, which can be cut in each direction. All nodes know
 * each other by the same names, but each JVM has a file of hosts of its own: for node a, the name
 * of node b means 127.0.a.b, where a {@link Relay} listens. Nodes count from 0. Thread-safe.
 */
public final class Network implements AutoCloseable {
  /** Where nodes listen. */
  static final String HOME = "127.0.0.1";

  private final Path folder;
  private final List<Integer> ports;
  private final Direction[][] ways;
  private final List<Relay> relays = new ArrayList<>();

  /**
   * A whole network.
   *
   * @param folder for its files
   * @param ports where the nodes listen for each other
   */
  public Network(Path folder, List<Integer> ports) throws IOException {
    this.folder = folder;
    this.ports = List.copyOf(ports);
    this.ways = new Direction[ports.size()][ports.size()];
    for (Direction[] from : ways) {
      for (int to = 0; to < from.length; to++) {
        from[to] = new Direction();
      }
    }
    try {
      for (int from = 0; from < ways.length; from++) {
        connect(from);
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Whether this machine has more loopback addresses than one, as Linux and Windows have. */
  public static boolean isPossible() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(relay(0, 1)))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  private void connect(int from) throws IOException {
    List<String> hosts = new ArrayList<>(List.of(HOME + " localhost " + name(from)));
    for (int to = 0; to < ways.length; to++) {
      if (to != from) {
        InetAddress address = InetAddress.getByName(relay(from, to));
        relays.add(new Relay(address, ports.get(to), ways[from][to], ways[to][from]));
        hosts.add(relay(from, to) + " " + name(to));
      }
    }
    Files.write(hosts(from), hosts);
  }

  /** The address at which one node finds another one. */
  static String relay(int from, int to) {
    return "127.0." + (from + 1) + "." + (to + 1);
  }

  private static String name(int node) {
    return "node" + (node + 1) + ".invalid";
  }

  private Path hosts(int node) {
    return folder.resolve("node" + (node + 1) + ".hosts");
  }

  /** Host and port of a node, as all of them know it. */
  public String address(int node) {
    return name(node) + ":" + ports.get(node);
  }

  /** For the command line of a node's JVM. */
  public String flag(int node) {
    return "-Djdk.net.hosts.file=" + hosts(node);
  }

  /** From now on nothing that one node sends reaches another one: neither requests nor answers. */
  public void cut(int from, int to) {
    ways[from][to].setCut(true);
  }

  /** From now on, all bytes take at least some time from one node to another. */
  public void delay(Duration time) {
    for (Direction[] from : ways) {
      for (Direction way : from) {
        way.setDelay(time);
      }
    }
  }

  /**
   * Makes the network whole.
   *
   * @param late whether what was sent meanwhile arrives after all; else its connections are ended
   */
  public void heal(boolean late) {
    if (!late) {
      relays.forEach(Relay::resetIfCut);
    }
    for (Direction[] from : ways) {
      for (Direction way : from) {
        way.setCut(false);
      }
    }
  }

  @Override
  public void close() throws IOException {
    heal(false);
    for (Relay relay : relays) {
      relay.close();
    }
  }
}
