package io.phenixdb.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;

/**
 * Runs an election, a write and a leadership transfer in a temporary Raft group without data, on
 * the loopback interface. A shard's writes would otherwise wait while its new leader loads that
 * code. Used once.
 */
final class RaftWarmUp implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int POLL_MILLIS = 20;

  private final Path folder;
  private final RaftGroupId group = RaftGroupId.randomId();
  private final List<RaftServer> servers = new ArrayList<>();

  /** It deletes the folder when it is closed. */
  RaftWarmUp(Path folder) {
    this.folder = folder;
  }

  void run() throws IOException {
    ExitUtils.disableSystemExit();
    RaftGroup members = RaftGroup.valueOf(group, start("first"), start("second"));
    for (RaftServer server : servers) {
      await(
          server.groupManagementAsync(
              GroupManagementRequest.newAdd(
                  ClientId.randomId(), server.getId(), 0, members, true)));
    }
    RaftServer leader = awaitLeader();
    await(
        leader.submitClientRequestAsync(
            RaftClientRequest.newBuilder()
                .setClientId(ClientId.randomId())
                .setServerId(leader.getId())
                .setGroupId(group)
                .setMessage(Message.valueOf("warm-up"))
                .setType(RaftClientRequest.writeRequestType())
                .build()));
    // The next leader is closed first, so that it sends nothing to a closed server.
    servers.remove(leader);
    servers.add(leader);
    RaftPeerId follower = servers.getFirst().getId();
    await(
        leader.transferLeadershipAsync(
            new TransferLeadershipRequest(
                ClientId.randomId(), leader.getId(), group, 0, follower, TIMEOUT_MILLIS)));
  }

  private RaftPeer start(String id) throws IOException {
    RaftProperties properties = new RaftProperties();
    GrpcConfigKeys.Server.setHost(properties, LOOPBACK);
    RaftServerConfigKeys.setStorageDir(properties, List.of(folder.resolve(id).toFile()));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.ONE_KB);
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, NodeServer.milliseconds(100));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, NodeServer.milliseconds(1_000));
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, NodeServer.milliseconds(2_000));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, NodeServer.milliseconds(4_000));
    RaftServer server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(id))
            .setProperties(properties)
            .setStateMachine(new BaseStateMachine())
            .build();
    servers.add(server);
    server.start();
    return RaftPeer.newBuilder()
        .setId(id)
        .setAddress(LOOPBACK + ":" + server.getServerRpc().getInetSocketAddress().getPort())
        .build();
  }

  private RaftServer awaitLeader() throws IOException {
    for (int waited = 0; waited < TIMEOUT_MILLIS; waited += POLL_MILLIS) {
      for (RaftServer server : servers) {
        if (server.getDivision(group).getInfo().isLeaderReady()) {
          return server;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
    }
    throw new IOException("the temporary Raft group has elected no leader");
  }

  private static void await(CompletableFuture<RaftClientReply> reply) throws IOException {
    if (reply.orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS).handle(LogClient::refusal).join()
        instanceof Throwable refusal) {
      throw new IOException("the temporary Raft group has refused a request: " + refusal, refusal);
    }
  }

  @Override
  public void close() throws IOException {
    for (RaftServer server : servers) {
      server.close();
    }
    FileUtils.deleteFully(folder);
  }
}
