package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.url.ConnectionUrl;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of a connection on the other servers of its URL, which are opened when they are
 * needed. A server that fails is avoided for a time that doubles. Confined to the connection,
 * except for {@link #open}.
 */
final class NodeLinks {
  private static final long MIN_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(60);

  /** Opens a session on a server and learns the id of its node. */
  interface Connector {
    NodeLink connect(ConnectionUrl.Server server) throws SQLException;
  }

  private final List<Server> servers = new ArrayList<>();
  private final Connector connector;
  private final LongSupplier nanoTime;

  NodeLinks(List<ConnectionUrl.Server> urls, Connector connector, LongSupplier nanoTime) {
    this.connector = connector;
    this.nanoTime = nanoTime;
    urls.forEach(url -> servers.add(new Server(url)));
  }

  private final class Server {
    final ConnectionUrl.Server url;
    volatile @Nullable NodeLink link;
    long failedNanos;
    long pauseNanos;

    Server(ConnectionUrl.Server url) {
      this.url = url;
    }

    boolean is(String node) {
      NodeLink known = link;
      return known != null && known.node.equals(node);
    }

    void failed() {
      long now = nanoTime.getAsLong();
      boolean again = now - failedNanos < pauseNanos + MAX_PAUSE_NANOS;
      pauseNanos = Math.max(MIN_PAUSE_NANOS, again ? Math.min(MAX_PAUSE_NANOS, 2 * pauseNanos) : 0);
      failedNanos = now;
    }

    @Nullable NodeLink ready() {
      if (pauseNanos > 0 && nanoTime.getAsLong() - failedNanos < pauseNanos) {
        return null;
      }
      NodeLink known = link;
      if (known != null) {
        if (known.responds()) {
          return known;
        }
        known.meta.abort(known.handle);
        link = null;
      }
      try {
        link = connector.connect(url);
      } catch (SQLException e) {
        failed();
      }
      return link;
    }
  }

  /** The session on a node; null if no server of the URL is that node and responds. */
  @Nullable NodeLink find(String node) {
    for (Server server : servers) {
      if (server.is(node)) {
        return server.ready();
      }
    }
    for (Server server : servers) {
      if (server.link == null && server.ready() != null && server.is(node)) {
        return server.link;
      }
    }
    return null;
  }

  /** Avoids a node for a while. Its open results stay readable. */
  void avoid(NodeLink link) {
    link.distrust();
    servers.stream().filter(server -> link.equals(server.link)).forEach(Server::failed);
  }

  /** The sessions that have been opened. */
  List<NodeLink> open() {
    return servers.stream().flatMap(server -> Stream.ofNullable(server.link)).toList();
  }
}
