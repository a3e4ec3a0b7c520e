package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Asks this node's Ratis server about one log. Thread-safe. */
final class LogClient {
  private static final int PAUSE_MILLIS = 20;

  private final NodeServer server;
  private final RaftGroupId group;
  private final RaftPeerId self;
  private final Membership membership;
  private final PeerConnections peers;
  private final TermQuorum quorum;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  /** Once it is set, a group of the same id belongs to a later opening. */
  private volatile boolean closed;

  private volatile @Nullable Parsed parsed;

  private record Parsed(RaftConfiguration configuration, NodeList nodes) {}

  LogClient(NodeServer server, Membership membership) {
    this.server = server;
    this.membership = membership;
    this.group = RaftGroupId.valueOf(membership.clusterId());
    this.self = server.raft().getId();
    this.peers = server.peers();
    this.quorum =
        new TermQuorum(
            self.toString(), membership.clusterId().toString(), membership.site().shard(), peers);
  }

  NodeServer server() {
    return server;
  }

  ReplicaSite site() {
    return membership.site();
  }

  RaftGroupId group() {
    return group;
  }

  RaftPeerId self() {
    return self;
  }

  /** The log as this node has it. */
  RaftServer.Division division() throws IOException {
    requireOpen();
    return server.raft().getDivision(group);
  }

  private void requireOpen() throws IOException {
    if (closed) {
      throw new IOException("the log of " + site().group() + " is closed");
    }
  }

  /** Whether there is a log of that name here. */
  boolean exists() {
    for (RaftGroupId each : server.raft().getGroupIds()) {
      if (each.equals(group)) {
        return true;
      }
    }
    return false;
  }

  /** Begins the log here. */
  void begin(NodeList nodes) throws IOException {
    manage(
        GroupManagementRequest.newAdd(client, self, calls.incrementAndGet(), nodes.group(group)));
  }

  /** Opens the log of a shard from 1 on, or begins it. */
  void openShard() throws IOException {
    manage(
        GroupManagementRequest.newAdd(
            client, self, calls.incrementAndGet(), membership.begun().group(group), false));
  }

  /** Whether it has an entry at or after an index that is not on disk yet; true while it closes. */
  boolean isUnsyncedFrom(long index) {
    try {
      var log = division().getRaftLog();
      return log.getLastEntryTermIndex() instanceof TermIndex last
          && last.getIndex() >= index
          && last.getIndex() > log.getFlushIndex();
    } catch (IOException | IllegalStateException closing) {
      return true;
    }
  }

  /** Whether it takes no entries any more. */
  boolean isClosed() {
    try {
      LifeCycle.State state = division().getInfo().getLifeCycleState();
      return state == LifeCycle.State.CLOSED || state == LifeCycle.State.EXCEPTION;
    } catch (IOException e) {
      return true;
    }
  }

  private void manage(GroupManagementRequest request) throws IOException {
    RaftClientReply reply = server.raft().groupManagement(request);
    if (!reply.isSuccess()) {
      throw new IOException(reply.getException());
    }
  }

  /** Appends an entry on the caller's thread. It completes with the {@link #refusal}. */
  CompletableFuture<@Nullable Throwable> write(Message entry) {
    try {
      return ((RaftClientAsynchronousProtocol) division())
          .submitClientRequestAsync(request(entry, RaftClientRequest.writeRequestType()))
          .handle(LogClient::refusal);
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.completedFuture(e);
    }
  }

  private RaftClientRequest request(Message message, RaftClientRequest.Type type) {
    return RaftClientRequest.newBuilder()
        .setClientId(client)
        .setServerId(self)
        .setGroupId(group)
        .setCallId(calls.incrementAndGet())
        .setMessage(message)
        .setType(type)
        .build();
  }

  /** The latest term that this node knows. After a copy that is the term of the copied entries. */
  long term() throws IOException {
    RaftServer.Division division = division();
    TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
    return Math.max(division.getInfo().getCurrentTerm(), applied == null ? 0 : applied.getTerm());
  }

  /**
   * Completes when this node has applied every entry that was committed before the call. Retries
   * until the caller completes the future.
   */
  CompletableFuture<?> catchUp() {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    catchUp(reached);
    return reached;
  }

  private void catchUp(CompletableFuture<Void> reached) {
    var unused =
        readOnce()
            .whenComplete((confirmed, error) -> {
              if (Boolean.TRUE.equals(confirmed)) {
                reached.complete(null);
              } else if (closed) {
                reached.completeExceptionally(new IOException("the log is closed"));
              } else if (!reached.isDone()) {
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> catchUp(reached));
              }
            });
  }

  /** Waits for the leader's commit index, then checks that this leader had no successor. */
  private CompletableFuture<Boolean> readOnce() {
    try {
      long term = term();
      return server
          .raft()
          .submitClientRequestAsync(request(Message.EMPTY, RaftClientRequest.readRequestType()))
          .thenCompose(reply ->
              reply.isSuccess() ? confirm(term) : CompletableFuture.completedFuture(false));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Boolean> confirm(long term) {
    try {
      RaftConfiguration configuration = division().getRaftConf();
      NodeList current = nodes(configuration);
      NodeList previous = NodeList.previous(configuration);
      return quorum.confirm(
          term, previous.nodes().isEmpty() ? List.of(current) : List.of(current, previous));
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Opens a channel to the leader; null while no other node is known to lead. */
  @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver) {
    Node leader = leader();
    PeerClient connection =
        leader == null || leader.id().equals(self.toString()) ? null : peers.to(leader);
    return connection == null
        ? null
        : connection.call(receiver, () -> Objects.equals(leader, leader()));
  }

  /** The leader, as far as this node knows. */
  private @Nullable Node leader() {
    try {
      RaftServer.Division division = division();
      RaftPeerId id = division.getInfo().getLeaderId();
      return id == null ? null : nodes(division.getRaftConf()).find(id.toString());
    } catch (IOException e) {
      return null; // The log is being closed.
    }
  }

  /** Closes the log of a shard from 1 on. Its files stay, and the server stays open. */
  synchronized void closeShard() {
    if (closed) {
      return;
    }
    closed = true;
    server.gate().close(group);
    server.service().withdraw(site().shard());
    try {
      if (exists()) {
        manage(
            GroupManagementRequest.newRemove(
                client, self, calls.incrementAndGet(), group, false, false));
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot close the log of " + site().group(), e);
    }
  }

  /** Transfers the leadership to a given node, or to the winner of an election. */
  CompletableFuture<RaftClientReply> handOver(@Nullable RaftPeerId to, int timeoutMillis)
      throws IOException {
    return server
        .raft()
        .transferLeadershipAsync(
            new TransferLeadershipRequest(
                client, self, group, calls.incrementAndGet(), to, timeoutMillis));
  }

  /** A request to the leader, which refuses it when the list is no longer as it was. */
  SetConfigurationRequest change(RaftPeerId leader, NodeList before, NodeList after) {
    return new SetConfigurationRequest(
        client,
        leader,
        group,
        calls.incrementAndGet(),
        SetConfigurationRequest.Arguments.newBuilder()
            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
            .setServersInCurrentConf(before.peers())
            .setListenersInCurrentConf(before.listeners())
            .setServersInNewConf(after.peers())
            .setListenersInNewConf(after.listeners())
            .build());
  }

  /** Why a request was refused, or null. */
  static @Nullable Throwable refusal(@Nullable RaftClientReply reply, @Nullable Throwable error) {
    return error != null || reply == null ? error : reply.getException();
  }

  /**
   * As {@link Membership#nodes(RaftConfiguration)}. It keeps the last result, for those who poll.
   */
  @SuppressWarnings("ReferenceEquality")
  NodeList nodes(RaftConfiguration configuration) {
    Parsed known = parsed;
    if (known == null || known.configuration != configuration) {
      known = new Parsed(configuration, membership.nodes(configuration));
      parsed = known;
    }
    return known.nodes;
  }
}
