package io.phenixdb.cluster;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Asks this node's Ratis server about one log. Thread-safe. */
final class LogClient {
  private static final int PAUSE_MILLIS = 20;

  private final NodeServer server;
  private final RaftGroupId group;
  private final RaftPeerId self;
  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();

  LogClient(NodeServer server, RaftGroupId group) {
    this.server = server;
    this.group = group;
    this.self = server.raft().getId();
  }

  NodeServer server() {
    return server;
  }

  RaftPeerId self() {
    return self;
  }

  /** The log as this node has it. */
  RaftServer.Division division() throws IOException {
    return server.raft().getDivision(group);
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

  CompletableFuture<RaftClientReply> ask(Message message, RaftClientRequest.Type type) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(self)
            .setGroupId(group)
            .setCallId(calls.incrementAndGet())
            .setMessage(message)
            .setType(type)
            .build();
    try {
      return server.raft().submitClientRequestAsync(request);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Completes when this node has everything that is in the log; asks until somebody leads. */
  CompletableFuture<?> catchUp() {
    CompletableFuture<Void> reached = new CompletableFuture<>();
    catchUp(reached);
    return reached;
  }

  private void catchUp(CompletableFuture<Void> reached) {
    var unused =
        ask(Message.EMPTY, RaftClientRequest.readRequestType())
            .whenComplete((reply, error) -> {
              if (refusal(reply, error) == null) {
                reached.complete(null);
              } else if (!reached.isDone()) {
                CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> catchUp(reached));
              }
            });
  }

  /** Lets another node lead, or whoever is elected. */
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
}
