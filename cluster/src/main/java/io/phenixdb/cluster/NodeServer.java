package io.phenixdb.cluster;

import io.phenixdb.cluster.transport.AppendReceiver;
import io.phenixdb.cluster.transport.Replicator;
import io.phenixdb.cluster.transport.SharedStreams;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import io.phenixdb.storage.tier.encryption.PemIdentity;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.security.TlsConf;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/**
 * The cluster server of a node: Ratis, and on the same port {@link NodeService}. It runs before
 * there is a database, so that nodes can ask each other for one. Thread-safe.
 */
final class NodeServer implements AutoCloseable {
  /** Entries are half as large; larger ones would make a leader step down. */
  private static final SizeInBytes MOST_AT_ONCE = SizeInBytes.valueOf("4MB");

  static final int MAX_ENTRY_BYTES = 1 << 20;

  /** The size of a file of the log, which is deleted as a whole. */
  static final SizeInBytes FILE = SizeInBytes.valueOf("8MB");

  /** After so long without an answer a node is reported. */
  private static final TimeDuration SILENCE = TimeDuration.valueOf(10, TimeUnit.SECONDS);

  private final @Nullable GrpcTlsConfig tls;
  private final NodeService service;
  private final PeerConnections peers;
  private final Gate gate = new Gate();
  private final Replicator replicator;
  private final RaftServer server;
  private volatile @Nullable RaftStateMachine machine;

  private NodeServer(
      ClusterOptions options, @Nullable GrpcTlsConfig tls, @Nullable RaftStateMachine machine)
      throws IOException {
    this.machine = machine;
    this.tls = tls;
    this.peers = new PeerConnections(tls);
    this.service = new NodeService(options.directory(), options.nodeId());
    this.replicator =
        new Replicator(new AppendDialer(), Duration.ofMillis(options.electionMillis() / 2));
    RaftProperties properties = properties(options);
    Parameters parameters = new Parameters();
    SharedStreams.install(replicator, properties, parameters);
    GrpcTlsConfig security = tls;
    if (security != null) {
      GrpcConfigKeys.TLS.setConf(parameters, security);
    }
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters,
        (builder, types) ->
            builder
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                // A forwarded session of a node that has vanished must not keep its locks.
                .keepAliveTime(SILENCE.getDuration(), SILENCE.getUnit())
                .keepAliveTimeout(SILENCE.getDuration(), SILENCE.getUnit())
                .addService(
                    service.definition(channel ->
                        new AppendReceiver(channel, request -> gate.append(request, raft()))))
                .callExecutor(new CallExecutors())
                .intercept(gate));
    this.server =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(options.nodeId()))
            .setProperties(properties)
            .setParameters(parameters)
            .setOption(RaftStorage.StartupOption.RECOVER)
            .setStateMachineRegistry(group -> machineOf())
            .build();
  }

  private final class AppendDialer implements Replicator.Dialer {
    private @Nullable PeerClient connection(RaftPeer node) {
      return peers.to(NodeList.node(node.getId().toString(), node.getAddress()));
    }

    @Override
    public boolean isUnreachable(RaftPeer node) {
      return connection(node) instanceof PeerClient client && client.isUnreachable();
    }

    @Override
    public @Nullable NodeChannel call(RaftPeer node, NodeChannel.Receiver receiver) {
      PeerClient connection = connection(node);
      if (connection == null) {
        return null;
      }
      StreamChannel channel = new StreamChannel(() -> true);
      channel.receiveWith(receiver);
      connection.connect(channel, NodeService.APPEND);
      return channel;
    }
  }

  private static final class CallExecutors implements ServerCallExecutorSupplier {
    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
      return NodeService.executorOf(call.getMethodDescriptor());
    }
  }

  /** How a node shows who it is; null without TLS. */
  static @Nullable GrpcTlsConfig tls(ClusterOptions options) {
    ClusterOptions.Tls files = options.tls();
    if (files == null) {
      return null;
    }
    try {
      GrpcTlsConfig.Builder builder = GrpcTlsConfig.newBuilder();
      builder.setKeyManager(new RenewedIdentity(files));
      builder.setTrustCertificates(
          new TlsConf.CertificatesConf(PemIdentity.certificates(files.authority())));
      builder.setMutualTls(true);
      return builder.build();
    } catch (IOException | GeneralSecurityException e) {
      String why =
          e instanceof NoSuchFileException ? "there is no file " + e.getMessage() : e.getMessage();
      throw new DatabaseException(
          SqlState.IO_ERROR, "TLS between the nodes cannot be set up: " + why, e);
    }
  }

  /**
   * Starts to listen. The caller closes it.
   *
   * @param machine what entries are given to; null while there is no database
   */
  static NodeServer start(ClusterOptions options, @Nullable RaftStateMachine machine) {
    ExitUtils.disableSystemExit(); // Else Ratis ends the process when the port is taken.
    GrpcTlsConfig tls = tls(options);
    NodeServer started = null;
    try {
      started = new NodeServer(options, tls, machine);
      started.replicator.start();
      started.server.start();
      return started;
    } catch (IOException | RuntimeException e) {
      if (started != null) {
        started.close();
      }
      if (e instanceof CompletionException) { // Of the threads that read the log.
        throw unreadable(options, rootOf(e));
      }
      throw new DatabaseException(
          SqlState.CONNECTION_FAILURE,
          "node "
              + options.nodeId()
              + " cannot listen at "
              + options.self().address()
              + " ("
              + rootOf(e).getMessage()
              + "); is the port free, and the address one of this machine's?",
          e);
    }
  }

  private static DatabaseException unreadable(ClusterOptions options, Throwable cause) {
    String what = "cannot open the log in " + options.directory().resolve(Membership.FOLDER);
    return cause instanceof IOException known
            && (DiskFailure.isFull(known) || known instanceof FileSystemException)
        ? DiskFailure.of(what, known)
        : new DatabaseException(SqlState.DATA_CORRUPTED, what + ": " + cause.getMessage(), cause);
  }

  /** The first cause. */
  static Throwable rootOf(Throwable e) {
    return e.getCause() == null ? e : rootOf(e.getCause());
  }

  private static RaftProperties properties(ClusterOptions options) {
    RaftProperties properties = new RaftProperties();
    Node self = options.self();
    GrpcConfigKeys.Server.setHost(properties, self.host());
    GrpcConfigKeys.Server.setPort(properties, self.port());
    RaftServerConfigKeys.setStorageDir(
        properties, List.of(options.directory().resolve(Membership.FOLDER).toFile()));
    int millis = options.electionMillis();
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, milliseconds(millis));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, milliseconds(2 * millis));
    RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, SILENCE);
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
        properties, milliseconds(2 * millis));
    // By itself Ratis ends for good when its process has stood still for a minute.
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(365, TimeUnit.DAYS));
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, milliseconds(1));
    // After a longer pause a heartbeat is due, and is sent in place of entries. A node that is back
    // with a copy of the database refuses heartbeats, and would never be sent anything else.
    RaftServerConfigKeys.Log.Appender.setRetryPolicy(
        properties, "1ms,10, " + millis / 10 + "ms," + Integer.MAX_VALUE / 2);
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, MOST_AT_ONCE);
    // Else a follower acknowledges all entries of a request whose first one it is already writing.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, FILE);
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("5MB"));
    // With the lease Ratis gives the commit index at once; TermQuorum confirms the leadership.
    RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, true);
    // A database is copied by NodeService, not as a file of the log.
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    // Ratis counts only entries. RetainedEntries asks for all snapshots but the one at closing.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, Long.MAX_VALUE);
    RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    return properties;
  }

  static TimeDuration milliseconds(int millis) {
    return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
  }

  private RaftStateMachine machineOf() {
    RaftStateMachine known = machine;
    if (known == null) {
      throw new IllegalStateException("the log was opened before the database");
    }
    return known;
  }

  @Nullable GrpcTlsConfig tls() {
    return tls;
  }

  PeerConnections peers() {
    return peers;
  }

  Replicator replicator() {
    return replicator;
  }

  Gate gate() {
    return gate;
  }

  NodeService service() {
    return service;
  }

  RaftServer raft() {
    return server;
  }

  /** What entries are given to from now on. */
  void give(RaftStateMachine to) {
    machine = to;
  }

  /**
   * Opens the log of a shard from 1 on in that shard's folder. Ratis has one set of properties for
   * a server, and reads the folder and the buffer sizes when it adds a group. So groups are added
   * one at a time, and after shard 0.
   */
  synchronized void openShard(LogClient log, RaftStateMachine shardMachine) {
    ClusterOptions options = log.site().options();
    RaftProperties properties = server.getProperties();
    RaftServerConfigKeys.setStorageDir(
        properties, List.of(options.directory().resolve(Membership.FOLDER).toFile()));
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("1280KB"));
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("1288KB"));
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("2MB"));
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("512KB"));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
    // Else each commit is followed by a second synced entry that holds only the commit index.
    // Shard 0 takes this over in its next term, so nothing may rely on those entries.
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    machine = shardMachine;
    try {
      log.openShard();
    } catch (IOException | RuntimeException e) {
      shardMachine.abandon();
      throw unreadable(options, rootOf(e));
    } finally {
      // Every group reads this one again at each election.
      RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, MOST_AT_ONCE);
    }
  }

  @Override
  public void close() {
    replicator.close();
    peers.close();
    try {
      server.close();
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.IO_ERROR, "the log of the cluster was not closed: " + e.getMessage(), e);
    }
  }
}
