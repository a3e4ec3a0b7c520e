package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.grpc.client.GrpcClientRpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.ReconfigurationInProgressException;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.protocol.exceptions.SetConfigurationException;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A change of the nodes of a cluster, made where one leads:
 *
 * <ol>
 *   <li>A node that comes must have copied the database, which this waits for.
 *   <li>A quorum of the new list must answer, or no commit would be possible.
 *   <li>If this node is to leave, it transfers leadership and asks the new leader to continue.
 *   <li>Ratis lets the new node catch up, has a majority of both lists agree to both, then one of
 *       the new list to that alone.
 * </ol>
 *
 * <p>Confined to one thread.
 */
final class NodeListChange {
  private static final Logger LOGGER = LoggerFactory.getLogger(NodeListChange.class);

  private static final long PAUSE_NANOS = 200_000_000;
  private static final int HAND_OVER_MILLIS = 10_000;
  private static final TimeDuration PATIENCE = TimeDuration.valueOf(60, TimeUnit.SECONDS);

  private final LogClient log;
  private final String clusterId;
  private final NodeList before;
  private final NodeChange change;
  private NodeList after;

  /** Throws what {@link NodeList#after} does. */
  NodeListChange(LogClient log, String clusterId, NodeList before, NodeChange change) {
    this.log = log;
    this.clusterId = clusterId;
    this.before = before;
    this.change = change;
    this.after = before.after(change, false);
  }

  void run(Runnable alive) throws IOException {
    String added = change.added();
    Node coming = added == null ? null : after.find(added);
    if (coming != null && awaitCopy(coming, alive).replica()) {
      after = before.after(change, true);
    }
    alive.run();
    List<Node> answering = answering();
    RaftPeerId self = log.self();
    if (after.contains(self.toString())) {
      ask(self);
    } else {
      ask(handOver(answering));
    }
    Node dropped = change.dropped() == null ? null : before.find(change.dropped());
    if (dropped != null) {
      // Who does not vote would never notice.
      try (PeerClient client = log.site().connect(dropped)) {
        client.status(NodeService.LEFT);
      }
    }
  }

  private NodeStatus awaitCopy(Node added, Runnable alive) {
    while (true) {
      alive.run();
      NodeStatus status = status(added);
      if (status == null) {
        throw refused(
            name(added) + " does not answer; start it with --node-id and --cluster-peers first");
      } else if (!status.nodeId().equals(added.id())) {
        throw refused(
            "at " + added.address() + " is not node " + added.id() + " but " + status.nodeId());
      } else if (status.follows() && status.clusterId().equals(clusterId)) {
        return status;
      } else if (!status.clusterId().isEmpty()) {
        throw refused(
            status.clusterId().equals(clusterId)
                ? name(added) + " has left the cluster; restart it, then add it"
                : name(added) + " belongs to another cluster; give it a new folder");
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static String name(Node node) {
    return "node " + node.id() + " at " + node.address();
  }

  private @Nullable NodeStatus status(Node node) {
    try (PeerClient client = log.site().connect(node)) {
      NodeStatus status = client.status();
      // A node that is only busy must not cost a shard its finished copy.
      boolean busy =
          status == null
              && log.site().host() instanceof ShardHost host
              && !host.directory().isSilent(node.id());
      return busy && client.answers(true) ? client.status() : status;
    }
  }

  /** The other nodes of the new list that answer, which are enough for a majority. */
  private List<Node> answering() {
    List<Node> answering = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    int count = 0;
    for (Node node : after.nodes()) {
      if (node.id().equals(log.self().toString())) {
        count++;
        continue;
      }
      NodeStatus status = status(node);
      if (status == null) {
        silent.add(name(node));
        continue;
      }
      if (status.nodeId().isEmpty()) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            name(node) + " runs a release that cannot have its list changed; upgrade it first");
      }
      answering.add(node);
      count++;
    }
    if (count < after.majority()) {
      throw refused(
          "the cluster would have no majority any more: "
              + String.join(", ", silent)
              + " would be needed, and does not answer; start it, or remove it first");
    }
    return answering;
  }

  private RaftPeerId handOver(List<Node> answering) throws IOException {
    for (Node node : answering) {
      if (before.contains(node.id())) {
        RaftPeerId next = RaftPeerId.valueOf(node.id());
        if (log.handOver(next, HAND_OVER_MILLIS).join().isSuccess()) {
          return next;
        }
      }
    }
    throw refused("no other node can lead at the moment; try again");
  }

  private void ask(RaftPeerId leader) throws IOException {
    Throwable refusal = send(leader);
    while (refusal instanceof LeaderNotReadyException) {
      LockSupport.parkNanos(PAUSE_NANOS);
      refusal = send(leader);
    }
    if (refusal != null) {
      settle(refusal);
    }
  }

  private @Nullable Throwable send(RaftPeerId leader) throws IOException {
    try {
      RaftClientReply reply =
          leader.equals(log.self())
              ? log.server().raft().setConfigurationAsync(log.change(leader, before, after)).join()
              : sendTo(leader);
      return reply.getException();
    } catch (CompletionException e) {
      return e.getCause();
    } catch (SetConfigurationException | ReconfigurationInProgressException e) {
      return e;
    }
  }

  private RaftClientReply sendTo(RaftPeerId leader) throws IOException {
    RaftProperties properties = new RaftProperties();
    RaftClientConfigKeys.Rpc.setRequestTimeout(properties, PATIENCE);
    SslContext security = GrpcUtil.buildSslContextForClient(log.server().tls());
    try (GrpcClientRpc rpc =
        GrpcClientRpc.create(ClientId.randomId(), properties, security, security)) {
      rpc.addRaftPeers(after.peers());
      return rpc.sendRequest(log.change(leader, before, after));
    }
  }

  private static DatabaseException refused(String why) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "the nodes stay as they are: " + why);
  }

  private void settle(Throwable refusal) throws IOException {
    switch (refusal) {
      case ReconfigurationInProgressException e ->
          throw new DatabaseException(
              SqlState.OBJECT_IN_USE,
              "the nodes are being changed already; wait until that is done",
              e);
      case ReconfigurationTimeoutException e ->
          throw refused("the new node stopped to answer before it had everything; see its log");
      case SetConfigurationException e ->
          throw refused("they were changed meanwhile, or too many at once; see sys.nodes");
      default -> lookUp(refusal);
    }
  }

  /** The leader has lost its office: the log of the next one tells whether the change is in it. */
  private void lookUp(Throwable refusal) throws IOException {
    LOGGER.warn("the change of the nodes was interrupted: {}", refusal.toString());
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(HAND_OVER_MILLIS);
    while (System.nanoTime() - end < 0) {
      try {
        log.catchUp().orTimeout(HAND_OVER_MILLIS, TimeUnit.MILLISECONDS).join();
      } catch (CompletionException e) {
        break;
      }
      RaftConfiguration now = log.division().getRaftConf();
      boolean settled = now.getPreviousPeers().isEmpty();
      if (settled && NodeList.of(now).hasSame(after)) {
        return;
      } else if (settled) {
        throw new DatabaseException(
            SqlState.SERIALIZATION_FAILURE,
            "the nodes stay as they are: another one leads now; run the statement again there",
            refusal);
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    throw new DatabaseException(
        SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
        "it is not known yet whether the nodes are changed: this node lost the others meanwhile; see"
            + " sys.nodes",
        refusal);
  }
}
