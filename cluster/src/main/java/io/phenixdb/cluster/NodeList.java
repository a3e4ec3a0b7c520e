package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a cluster consists of, as its log says.
 *
 * @param nodes those that vote
 * @param replicas those that read along
 */
record NodeList(List<Node> nodes, List<Node> replicas) {
  NodeList {
    nodes = List.copyOf(nodes);
    replicas = List.copyOf(replicas);
  }

  /** A list without replicas. */
  NodeList(List<Node> nodes) {
    this(nodes, List.of());
  }

  static NodeList of(RaftConfiguration configuration) {
    return new NodeList(
        nodes(configuration.getCurrentPeers()),
        nodes(configuration.getCurrentPeers(RaftPeerRole.LISTENER)));
  }

  /** The voters from before a change of the membership that is under way; else none. */
  static NodeList previous(RaftConfiguration configuration) {
    return new NodeList(nodes(configuration.getPreviousPeers()));
  }

  private static List<Node> nodes(Collection<RaftPeer> peers) {
    return peers.stream().map(peer -> node(peer.getId().toString(), peer.getAddress())).toList();
  }

  static Node node(String id, String address) {
    return ClusterOptions.parse(id + "=" + address).getFirst();
  }

  /** Reads what {@link #toText} writes, and the same without the second word. */
  static NodeList parse(String text) {
    String[] words = text.split(" ", 2);
    return new NodeList(parseNodes(words[0]), words.length < 2 ? List.of() : parseNodes(words[1]));
  }

  private static List<Node> parseNodes(String text) {
    return text.isEmpty() ? List.of() : ClusterOptions.parse(text);
  }

  /** Two words: those that vote, and the replicas. */
  String toText() {
    return text(nodes) + " " + text(replicas);
  }

  /** Those that vote and the replicas. */
  List<Node> all() {
    return Stream.concat(nodes.stream(), replicas.stream()).toList();
  }

  @Nullable Node find(String id) {
    return all().stream().filter(node -> node.id().equals(id)).findFirst().orElse(null);
  }

  /** The list with one more replica. */
  NodeList with(Node replica) {
    return new NodeList(nodes, Stream.concat(replicas.stream(), Stream.of(replica)).toList());
  }

  boolean contains(String id) {
    return find(id) != null;
  }

  /** Throws 42704 unless it has a node. */
  void require(String id) {
    if (!contains(id)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT,
          "the cluster has no node " + id + "; it has the nodes " + this);
    }
  }

  /** How many of them it takes to agree. */
  int majority() {
    return nodes.size() / 2 + 1;
  }

  List<RaftPeer> peers() {
    return peers(nodes, RaftPeerRole.FOLLOWER);
  }

  List<RaftPeer> listeners() {
    return peers(replicas, RaftPeerRole.LISTENER);
  }

  private static List<RaftPeer> peers(List<Node> nodes, RaftPeerRole role) {
    return nodes.stream()
        .map(node ->
            RaftPeer.newBuilder()
                .setId(node.id())
                .setAddress(node.address())
                .setStartupRole(role)
                .build())
        .toList();
  }

  RaftGroup group(RaftGroupId id) {
    return RaftGroup.valueOf(id, Stream.concat(peers().stream(), listeners().stream()).toList());
  }

  /**
   * The list after a change.
   *
   * @param replica whether the node that comes is one
   * @throws DatabaseException 42704 for an unknown node, 42710 for one that is there already, 55000
   *     when none would be left, 22023 for an address that is none
   */
  NodeList after(NodeChange change, boolean replica) {
    List<Node> voting = new ArrayList<>(nodes);
    List<Node> reading = new ArrayList<>(replicas);
    String dropped = change.dropped();
    if (dropped != null) {
      require(dropped);
      voting.removeIf(node -> node.id().equals(dropped));
      reading.removeIf(node -> node.id().equals(dropped));
      if (voting.isEmpty()) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "node " + dropped + " is the only one that votes; add another one first");
      }
    }
    String added = change.added();
    if (added != null) {
      Node node = node(added, change.address());
      for (Node other : all()) {
        if (other.id().equals(added) || other.address().equals(node.address())) {
          throw new DatabaseException(
              SqlState.DUPLICATE_OBJECT,
              "the cluster has node " + other.id() + " at " + other.address() + " already");
        }
      }
      (replica ? reading : voting).add(node);
    }
    return new NodeList(voting, reading);
  }

  /** Whether it has the same nodes, in whatever order. */
  boolean hasSame(NodeList other) {
    return Set.copyOf(nodes).equals(Set.copyOf(other.nodes()))
        && Set.copyOf(replicas).equals(Set.copyOf(other.replicas()));
  }

  /** As on a command line: {@code 1=host:port,2=host:port}. */
  @Override
  public String toString() {
    return text(all());
  }

  private static String text(List<Node> nodes) {
    return nodes.stream()
        .map(node -> node.id() + "=" + node.address())
        .collect(Collectors.joining(","));
  }
}
