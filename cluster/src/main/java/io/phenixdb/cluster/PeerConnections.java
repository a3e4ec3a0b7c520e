package io.phenixdb.cluster;

import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.jspecify.annotations.Nullable;

/** The connections to other nodes that stay open, one for each. Thread-safe. */
final class PeerConnections implements AutoCloseable {
  private final @Nullable GrpcTlsConfig tls;
  private final Map<Node, PeerClient> clients = new HashMap<>();
  private boolean closed;
  private volatile Runnable onDisconnect = () -> {};

  PeerConnections(@Nullable GrpcTlsConfig tls) {
    this.tls = tls;
  }

  /** The connection to a node; null once this is closed. */
  synchronized @Nullable PeerClient to(Node node) {
    return closed ? null : clients.computeIfAbsent(node, this::connect);
  }

  private PeerClient connect(Node node) {
    PeerClient client = new PeerClient(node, tls);
    client.onDisconnect(() -> onDisconnect.run());
    return client;
  }

  /** Names an action, which must not wait, for each connection that is lost. */
  void onDisconnect(Runnable action) {
    onDisconnect = action;
  }

  /** gRPC would wait up to two minutes before it tries a node again that was down. */
  synchronized void reconnect() {
    clients.values().forEach(PeerClient::reconnect);
  }

  @Override
  public void close() {
    List<PeerClient> open;
    synchronized (this) {
      closed = true;
      open = List.copyOf(clients.values());
    }
    open.forEach(PeerClient::close);
  }
}
