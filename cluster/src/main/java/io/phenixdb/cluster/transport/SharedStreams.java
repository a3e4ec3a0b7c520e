package io.phenixdb.cluster.transport;

import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * The RPC type that gives Ratis's gRPC server {@link SharedAppender}s. Ratis creates it by name.
 */
public final class SharedStreams implements RpcType {
  private static final String REPLICATOR = "phenix.replicator";

  /** Has a server that is built from these settings send through a replicator. */
  public static void install(
      Replicator replicator, RaftProperties properties, Parameters parameters) {
    RaftConfigKeys.Rpc.setType(properties, new SharedStreams());
    parameters.put(REPLICATOR, replicator, Replicator.class);
  }

  @Override
  public String name() {
    return SharedStreams.class.getName();
  }

  @Override
  public RpcFactory newFactory(Parameters parameters) {
    Replicator replicator = parameters.getNonNull(REPLICATOR, Replicator.class);
    return new GrpcFactory(parameters) {
      @Override
      public LogAppender newLogAppender(
          RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        return new SharedAppender(server, state, follower, replicator);
      }
    };
  }
}
