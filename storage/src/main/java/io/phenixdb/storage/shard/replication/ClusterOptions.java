package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The cluster options of a node.
 *
 * @param directory of its database
 * @param nodeId which of the nodes it is
 * @param nodes this one and others to ask. Those that begin a cluster list all, in the same order;
 *     the first creates the database when none has one. Later on the log of the cluster has the
 *     list
 * @param tls how they know each other; null when only they can reach each other's ports
 * @param electionMillis how long nothing is heard of a leader until another one is elected, up to
 *     twice as long by chance; 100 to 60,000
 * @param replica whether it is to read along without ever voting or leading
 * @param keptEntries how many entries of the shared log are kept for nodes that are away, at least;
 *     who lacks older ones copies the database
 * @param masterKeys where this machine has those of an encrypted database, for copying it; empty
 *     for where its database says, or else that of the other node
 * @param zone the failure domain of this machine, such as a rack; empty for none
 */
public record ClusterOptions(
    Path directory,
    String nodeId,
    List<Node> nodes,
    @Nullable Tls tls,
    int electionMillis,
    boolean replica,
    int keptEntries,
    String masterKeys,
    String zone) {
  /** What suits machines that are busy at times. */
  public static final int DEFAULT_ELECTION_MILLIS = 1_000;

  /** What a node misses that is unavailable for some seconds of steady writing. */
  public static final int DEFAULT_KEPT_ENTRIES = 4_096;

  /** Without a zone. */
  public ClusterOptions(
      Path directory,
      String nodeId,
      List<Node> nodes,
      @Nullable Tls tls,
      int electionMillis,
      boolean replica,
      int keptEntries,
      String masterKeys) {
    this(directory, nodeId, nodes, tls, electionMillis, replica, keptEntries, masterKeys, "");
  }

  /** With as many kept entries as suit most. */
  public ClusterOptions(
      Path directory, String nodeId, List<Node> nodes, @Nullable Tls tls, int electionMillis) {
    this(directory, nodeId, nodes, tls, electionMillis, false, DEFAULT_KEPT_ENTRIES, "");
  }

  /**
   * A machine.
   *
   * @param id letters, digits, {@code -} and {@code _}
   * @param port where it talks to the other nodes, not to clients
   */
  public record Node(String id, String host, int port) {
    /** The address as others know it. */
    public String address() {
      return host + ":" + port;
    }
  }

  /** PEM files: this node's key and certificate, and the authority that has signed all nodes'. */
  public record Tls(Path key, Path certificate, Path authority) {}

  public ClusterOptions {
    nodes = List.copyOf(nodes);
    Set<String> ids = new HashSet<>();
    for (Node node : nodes) {
      if (!ids.add(node.id())) {
        throw invalid("node " + node.id() + " is listed twice");
      }
    }
    if (!ids.contains(nodeId)) {
      throw invalid("node " + nodeId + " is not among the nodes " + String.join(", ", ids));
    }
    if (electionMillis < 100 || electionMillis > 60_000) {
      throw invalid("the election time is " + electionMillis + " ms; it must be 100 to 60000");
    }
    if (!zone.matches("[\\w.-]{0,63}")) {
      throw invalid("'" + zone + "' is no zone; use up to 63 letters, digits, '.', '-' and '_'");
    }
    if (keptEntries < 1) {
      throw invalid("at least one entry of the log must be kept, not " + keptEntries);
    }
  }

  /** The same for a machine that reads along without ever voting or leading. */
  public ClusterOptions asReplica() {
    return new ClusterOptions(
        directory, nodeId, nodes, tls, electionMillis, true, keptEntries, masterKeys, zone);
  }

  /** The same for a machine in a zone. */
  public ClusterOptions inZone(String name) {
    return new ClusterOptions(
        directory, nodeId, nodes, tls, electionMillis, replica, keptEntries, masterKeys, name);
  }

  /**
   * Checks that the nodes can begin a cluster.
   *
   * @throws DatabaseException 22023 when it would survive no more losses than one with fewer nodes
   */
  public void requireOdd() {
    if (nodes.size() % 2 == 0) {
      throw invalid(
          nodes.size()
              + " nodes survive the loss of no more than "
              + (nodes.size() - 1)
              + " would; list an odd number, 3 or 5");
    }
  }

  /** The node of this machine. */
  public Node self() {
    return nodes.stream().filter(node -> node.id().equals(nodeId)).findFirst().orElseThrow();
  }

  /** The other nodes. */
  public List<Node> others() {
    return nodes.stream().filter(node -> !node.id().equals(nodeId)).toList();
  }

  /**
   * Nodes as they are written on a command line.
   *
   * @param text {@code 1=host:port,2=host:port,3=host:port}
   */
  public static List<Node> parse(String text) {
    List<Node> nodes = new ArrayList<>();
    for (String part : text.split(",", -1)) {
      int equals = part.indexOf('=');
      int colon = part.lastIndexOf(':');
      if (equals < 1
          || colon < equals + 2
          || !part.substring(0, equals).strip().matches("[\\w-]+")) {
        throw invalid("'" + part + "' is no node; write 1=host:port,2=host:port,3=host:port");
      }
      nodes.add(
          new Node(
              part.substring(0, equals).strip(),
              part.substring(equals + 1, colon).strip(),
              port(part, part.substring(colon + 1).strip())));
    }
    return nodes;
  }

  private static int port(String part, String text) {
    try {
      int port = Integer.parseInt(text);
      if (port > 0 && port < 1 << 16) {
        return port;
      }
    } catch (NumberFormatException e) {
      throw invalid("'" + text + "' in '" + part + "' is no port");
    }
    throw invalid("port " + text + " in '" + part + "' is not between 1 and 65535");
  }

  private static DatabaseException invalid(String message) {
    return new DatabaseException(SqlState.INVALID_ARGUMENT, message);
  }
}
