package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * The Raft group of a shard, as one replica sees it.
 *
 * @param node that has this replica
 * @param leads whether this replica is the leader
 * @param configurationIndex the log entry that lists the members
 * @param stable whether that entry is committed and no further change is under way
 * @param invitation the node that this leader is about to add, or null
 */
record GroupState(
    String node,
    long generation,
    long term,
    boolean leads,
    long configurationIndex,
    boolean stable,
    List<String> voters,
    List<String> listeners,
    @Nullable Invitation invitation) {

  /**
   * Asks a node to copy the shard.
   *
   * @param id tells this attempt from all others; not 0
   */
  record Invitation(long id, String node, boolean listener) {}

  /** The state of a started log; null if it is closed. */
  static @Nullable GroupState of(RaftLog log, @Nullable Invitation invitation) {
    try {
      RaftServer.Division division = log.client().division();
      DivisionInfo info = division.getInfo();
      if (info.getLifeCycleState().isClosingOrClosed()) {
        return null;
      }
      RaftConfiguration configuration = division.getRaftConf();
      NodeList nodes = log.client().nodes(configuration);
      long index = configuration.getLogEntryIndex();
      return new GroupState(
          log.membership().options().nodeId(),
          ShardHost.generation(log.membership()),
          info.getCurrentTerm(),
          info.isLeader(),
          index,
          configuration.getPreviousPeers().isEmpty()
              && index <= division.getRaftLog().getLastCommittedIndex(),
          ids(nodes.nodes()),
          ids(nodes.replicas()),
          invitation);
    } catch (IOException e) {
      return null;
    }
  }

  private static List<String> ids(List<Node> nodes) {
    return nodes.stream().map(Node::id).sorted().toList();
  }

  /** The voters, then the listeners. */
  List<String> members() {
    return Stream.concat(voters.stream(), listeners.stream()).toList();
  }

  boolean has(String id) {
    return voters.contains(id) || listeners.contains(id);
  }

  /** The invitation, if it is for a given node. */
  @Nullable Invitation invitationFor(String id) {
    return invitation != null && invitation.node().equals(id) ? invitation : null;
  }
}
