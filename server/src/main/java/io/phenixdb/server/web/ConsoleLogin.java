package io.phenixdb.server.web;

import io.phenixdb.executor.connection.avatica.PhenixMeta;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Identity;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A browser that is logged in, and its connections. A page has one for statements and one that
 * watches the server, so that a long statement does not stop the dashboard. Thread-safe.
 */
final class ConsoleLogin {
  private final PhenixMeta meta;
  private final Identity identity;
  private final Database home;
  private final @Nullable String verifier;
  private final Map<String, ConsoleConnection> connections = new ConcurrentHashMap<>();
  private volatile boolean closed;

  /**
   * A login that was checked.
   *
   * @param identity without a user in a database without roles
   * @param home the database that it was checked for, to which a token is confined
   * @param verifier that of the password it was made with
   */
  ConsoleLogin(PhenixMeta meta, Identity identity, Database home, @Nullable String verifier) {
    this.meta = meta;
    this.identity = identity;
    this.home = home;
    this.verifier = verifier;
  }

  String user() {
    return identity.user();
  }

  Identity identity() {
    return identity;
  }

  Database home() {
    return home;
  }

  @Nullable String verifier() {
    return verifier;
  }

  /** Opens a connection and returns its name. */
  String connect(Database database) throws SQLException {
    // An ended connection is kept until now, so that its page can ask for its last answer.
    connections.forEach((id, connection) -> {
      if (!connection.isOpen()) {
        disconnect(id);
      }
    });
    String id = UUID.randomUUID().toString();
    connections.put(id, new ConsoleConnection(meta, id, identity, database));
    if (closed) {
      disconnect(id);
    }
    return id;
  }

  /** A connection by its name, or null if it does not belong to this login. */
  @Nullable ConsoleConnection connection(String id) {
    return connections.get(id);
  }

  /** Closes a connection; one that is not open is no error. */
  void disconnect(String id) {
    ConsoleConnection connection = connections.remove(id);
    if (connection != null) {
      connection.close();
    }
  }

  /**
   * Closes the connections to a database that are outside a transaction block, so that other tabs
   * and pages that were left do not prevent its deletion.
   */
  void disconnectIdle(String database) {
    connections.forEach((id, connection) -> {
      if (connection.isIdleIn(database)) {
        disconnect(id);
      }
    });
  }

  /** Deletes the temporary files of sessions that a time limit or another session has ended. */
  void releaseEnded() {
    connections.values().stream().filter(one -> !one.isOpen()).forEach(ConsoleConnection::close);
  }

  /** Closes all connections. */
  void close() {
    closed = true;
    connections.keySet().forEach(this::disconnect);
  }
}
