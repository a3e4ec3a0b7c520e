package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * Detects a failed node once for all groups that it leads, and starts their elections without
 * waiting for Ratis's timers, which can take four election timeouts.
 *
 * <ol>
 *   <li>A leader has failed if its port refuses connections, or if it has sent nothing for longer
 *       than the {@link LeaderPatience} and does not answer a request within half an election
 *       timeout.
 *   <li>Each follower asks the other voters for their {@link Ballot}s. This takes the place of the
 *       pre-vote, so a node that is cut off cannot depose a leader.
 *   <li>If a majority has lost the leader, the one with the longest log becomes a candidate.
 * </ol>
 *
 * <p>The election itself is Ratis's, so a mistake here costs only time. One thread at a time
 * checks.
 */
final class Failover {
  /** The interval of {@link #check} while a leader is suspected. */
  static final Duration PAUSE = Duration.ofMillis(40);

  private static final long MAX_PAUSE_MILLIS = 1_000;

  private static final Duration BALLOT_TIMEOUT = Duration.ofMillis(300);
  private static final int CONNECT_MILLIS = 100;

  private final Consumer<String> onDeposed;

  /** Failed nodes that still lead a group. */
  private final Set<Node> failed = new HashSet<>();

  /** Tells a listener of each failed node once that leads none of this node's groups any more. */
  Failover(Consumer<String> onDeposed) {
    this.onDeposed = onDeposed;
  }

  /** The end of the log of a follower that has lost the leader of its last entry's term. */
  record Ballot(String node, long term, long lastIndex) {
    byte[] toBytes() {
      return ByteBuffer.allocate(2 * Long.BYTES).putLong(term).putLong(lastIndex).array();
    }

    static Stream<Ballot> of(String node, byte[] reply) {
      ByteBuffer in = ByteBuffer.wrap(reply);
      return reply.length < 2 * Long.BYTES
          ? Stream.of()
          : Stream.of(new Ballot(node, in.getLong(), in.getLong()));
    }
  }

  private record Follower(
      NodeSource source, RaftServer.Division division, NodeList nodes, Node leader) {
    static Optional<Follower> of(NodeSource source) {
      try {
        RaftServer.Division division = source.log().division();
        if (!division.getInfo().isFollower()
            || !(division.getInfo().getLeaderId() instanceof RaftPeerId id)) {
          return Optional.empty();
        }
        NodeList nodes = source.log().nodes(division.getRaftConf());
        return Optional.ofNullable(nodes.find(id.toString()))
            .map(leader -> new Follower(source, division, nodes, leader));
      } catch (IOException closing) {
        return Optional.empty();
      }
    }

    int electionMillis() {
      return source.membership().options().electionMillis();
    }

    /** The remaining time for which the leader may stay silent. */
    long patienceMillis() {
      return ((RaftStateMachine) division.getStateMachine()).patienceMillis(division);
    }

    boolean hearsNothing() {
      return patienceMillis() < 0;
    }

    boolean isConnected() {
      return connection(leader) instanceof PeerClient client && client.isConnected();
    }

    @Nullable Ballot ballot() {
      try {
        return division.getRaftLog().getLastEntryTermIndex() instanceof TermIndex last
                && last.getTerm() == division.getInfo().getCurrentTerm()
            ? new Ballot(division.getId().toString(), last.getTerm(), last.getIndex())
            : null;
      } catch (IllegalStateException closing) {
        return null;
      }
    }

    @Nullable PeerClient connection(Node node) {
      return source.log().server().peers().to(node) instanceof PeerClient client
          ? client.about(source.membership().site().shard())
          : null;
    }
  }

  /** Checks the leaders of some replicas. Returns the pause, which a lost connection must end. */
  Duration check(Collection<NodeSource> replicas) {
    Map<Node, List<Follower>> byLeader =
        replicas.stream()
            .flatMap(source -> Follower.of(source).stream())
            .collect(Collectors.groupingBy(Follower::leader));
    failed.stream().filter(node -> !byLeader.containsKey(node)).map(Node::id).forEach(onDeposed);
    Set<Node> before = Set.copyOf(failed);
    failed.clear();
    long pauseMillis = MAX_PAUSE_MILLIS;
    for (List<Follower> followers : byLeader.values()) {
      Follower any = followers.getFirst();
      long patience =
          any.isConnected()
              ? followers.stream().mapToLong(Follower::patienceMillis).min().orElseThrow()
              : -1;
      pauseMillis = Math.min(pauseMillis, patience);
      if (patience < 0
          && (before.contains(any.leader) && followers.stream().allMatch(Follower::hearsNothing)
              || hasFailed(followers))) {
        failed.add(any.leader);
        followers.forEach(Failover::campaign);
      }
    }
    return Duration.ofMillis(Math.max(pauseMillis, PAUSE.toMillis()));
  }

  /** The encoded ballot of a replica; empty while it has a leader. */
  static byte[] answer(NodeSource replica) {
    return Follower.of(replica)
        .filter(follower -> follower.hearsNothing() || refusesConnections(follower.leader))
        .map(Follower::ballot)
        .map(Ballot::toBytes)
        .orElse(new byte[0]);
  }

  private static boolean hasFailed(List<Follower> followers) {
    Follower follower = followers.getFirst();
    if (!(follower.connection(follower.leader) instanceof PeerClient leader)) {
      return false;
    }
    if (!leader.isConnected()) {
      if (refusesConnections(follower.leader)) {
        return true;
      }
      leader.reconnect();
    }
    return followers.stream().anyMatch(Follower::hearsNothing)
        && !leader.answersWithin(Duration.ofMillis(follower.electionMillis() / 2));
  }

  private static boolean refusesConnections(Node node) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MILLIS);
      return false;
    } catch (IOException e) {
      return e instanceof ConnectException;
    }
  }

  private static void campaign(Follower follower) {
    if (!(follower.ballot() instanceof Ballot own)) {
      return;
    }
    List<CompletableFuture<Stream<Ballot>>> replies = new ArrayList<>();
    for (Node voter : follower.nodes.nodes()) {
      if (!voter.id().equals(own.node)
          && !voter.equals(follower.leader)
          && follower.connection(voter) instanceof PeerClient client) {
        replies.add(
            client
                .askBallot(BALLOT_TIMEOUT)
                .handle((reply, failure) ->
                    failure == null ? Ballot.of(voter.id(), reply) : Stream.of()));
      }
    }
    List<Ballot> others = replies.stream().flatMap(CompletableFuture::join).toList();
    if (wins(own, others, follower.nodes.majority(), follower.source.membership().site().shard())) {
      startElection(follower, own);
    }
  }

  /** Equal logs take turns by shard, so that the groups of a failed node spread over the others. */
  static boolean wins(Ballot own, List<Ballot> others, int majority, int shard) {
    List<Ballot> all =
        Stream.concat(Stream.of(own), others.stream().filter(other -> other.term == own.term))
            .toList();
    long longest = all.stream().mapToLong(Ballot::lastIndex).max().orElseThrow();
    List<String> best =
        all.stream().filter(each -> each.lastIndex == longest).map(Ballot::node).sorted().toList();
    return all.size() >= majority && best.get(shard % best.size()).equals(own.node);
  }

  /** Sends this node the request of a leadership transfer. Ratis ignores it in a later term. */
  private static void startElection(Follower follower, Ballot own) {
    RaftRpcRequestProto.Builder header =
        RaftRpcRequestProto.newBuilder()
            .setRequestorId(RaftPeerId.valueOf(follower.leader.id()).toByteString())
            .setReplyId(follower.division.getId().toByteString())
            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(follower.source.log().group()));
    try {
      follower
          .division
          .getRaftServer()
          .startLeaderElection(
              StartLeaderElectionRequestProto.newBuilder()
                  .setServerRequest(header)
                  .setLeaderLastEntry(TermIndex.valueOf(own.term, own.lastIndex).toProto())
                  .build());
    } catch (IOException closing) {
      // The other voters time out.
    }
  }
}
