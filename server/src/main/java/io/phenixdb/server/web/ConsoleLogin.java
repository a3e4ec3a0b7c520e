package io.phenixdb.server.web;

import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A browser that is logged in, and its connections: pages have one for statements and one that
 * watches the server, so that a long statement does not stop the dashboard. Thread-safe.
 */
final class ConsoleLogin {
  private final PhenixMeta meta;
  private final Identity identity;
  private final @Nullable String verifier;
  private final Map<String, ConsoleConnection> connections = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * A login that was checked.
   *
   * @param identity without a user in a database without roles
   * @param verifier that of the password it was made with
   */
  ConsoleLogin(PhenixMeta meta, Identity identity, @Nullable String verifier) {
    this.meta = meta;
    this.identity = identity;
    this.verifier = verifier;
  }

  String user() {
    return identity.user();
  }

  Identity identity() {
    return identity;
  }

  @Nullable String verifier() {
    return verifier;
  }

  /** Opens a connection and returns its name. */
  String connect() throws SQLException {
    String id = UUID.randomUUID().toString();
    connections.put(id, ConsoleConnection.open(meta, id, identity));
    if (closed) {
      disconnect(id);
    }
    return id;
  }

  /**
   * A connection by its name.
   *
   * @throws SQLException 08003 when it does not belong to this login
   */
  ConsoleConnection connection(String id) throws SQLException {
    ConsoleConnection connection = connections.get(id);
    if (connection == null) {
      throw SqlErrors.of("08003", "the connection is not open: reload the page for another");
    }
    return connection;
  }

  /** Closes a connection; one that is not open is no error. */
  void disconnect(String id) {
    ConsoleConnection connection = connections.remove(id);
    if (connection != null) {
      connection.close();
    }
  }

  /** Closes all connections. */
  void close() {
    closed = true;
    connections.keySet().forEach(this::disconnect);
  }
}
