package io.phenixdb.server.postgres;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Login;
import io.phenixdb.server.limit.LiveSocket;
import io.phenixdb.server.postgres.login.Authentication;
import io.phenixdb.server.postgres.login.ClientLink;
import io.phenixdb.server.postgres.login.Greeting;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves a database to PostgreSQL's clients. It does not own the database: the caller closes that
 * after the port. Thread-safe.
 */
public final class PostgresServer implements AutoCloseable {
  private static final Logger LOG = System.getLogger(PostgresServer.class.getName());
  private static final int BACKLOG = 512;

  /** Network connections beside those of the limit, for logins and to cancel. */
  private static final int RESERVED = 64;

  /** How long cancelled requests may take to answer when the port closes. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Database database;
  private final PostgresOptions options;
  private final ServerSocket socket;
  private final Greeting greeting;
  private final Authentication authentication;
  private final CancelKeys keys;
  private final ServingThreads threads;
  private final Set<ClientConnection> connections = ConcurrentHashMap.newKeySet();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition ended = lock.newCondition();

  private PostgresServer(
      Database database, Login login, PostgresOptions options, ServerSocket socket) {
    this.database = database;
    this.options = options;
    this.socket = socket;
    this.greeting = new Greeting(options.tls());
    SecureRandom random = new SecureRandom();
    this.authentication = new Authentication(login, random);
    this.keys = new CancelKeys(random);
    this.threads = new ServingThreads(this::limits);
  }

  /**
   * Starts to listen.
   *
   * @param login who may connect
   * @throws DatabaseException 08006 when it cannot listen, such as on a port that is taken
   */
  public static PostgresServer start(Database database, Login login, PostgresOptions options) {
    ServerSocket socket = null;
    try {
      socket = new ServerSocket();
      socket.setReuseAddress(true);
      socket.bind(new InetSocketAddress(options.host(), options.port()), BACKLOG);
    } catch (IOException e) {
      closeQuietly(socket);
      throw new DatabaseException(
          SqlState.CONNECTION_FAILURE,
          "cannot listen on "
              + options.host()
              + ":"
              + options.port()
              + ": "
              + e.getMessage()
              + "; choose another --postgres-port",
          e);
    }
    PostgresServer server = new PostgresServer(database, login, options, socket);
    Thread.ofVirtual().name("phenix-postgres-accept").start(server::accept);
    return server;
  }

  private static void closeQuietly(@Nullable ServerSocket socket) {
    try {
      if (socket != null) {
        socket.close();
      }
    } catch (IOException e) {
      LOG.log(Level.DEBUG, "a socket did not close: {0}", e.getMessage());
    }
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        serve(socket.accept());
      } catch (IOException e) {
        if (!socket.isClosed()) {
          LOG.log(Level.WARNING, "a connection could not be accepted: {0}", e.getMessage());
        }
      }
    }
  }

  private void serve(Socket client) throws IOException {
    if (connections.size() >= limits().connections() + RESERVED) {
      client.close();
      return;
    }
    client.setTcpNoDelay(true);
    LiveSocket.configure(client);
    ClientConnection connection = new ClientConnection(this, ClientLink.of(client));
    connections.add(connection);
    Thread.ofVirtual()
        .name("phenix-postgres-client")
        .start(() -> {
          try {
            connection.run();
          } finally {
            remove(connection);
          }
        });
  }

  private void remove(ClientConnection connection) {
    lock.lock();
    try {
      connections.remove(connection);
      ended.signalAll();
    } finally {
      lock.unlock();
    }
  }

  Database database() {
    return database;
  }

  Greeting greeting() {
    return greeting;
  }

  Authentication authentication() {
    return authentication;
  }

  CancelKeys keys() {
    return keys;
  }

  ServingThreads threads() {
    return threads;
  }

  LongConsumer answered() {
    return options.answered();
  }

  PostgresLimits limits() {
    return options.limits().get();
  }

  /** Requires that another connection may be open; 53300 otherwise. */
  void requirePlace() {
    int most = limits().connections();
    if (connections.size() > most) {
      throw new DatabaseException(
          SqlState.TOO_MANY_CONNECTIONS,
          "the server has " + most + " connections open, as many as it may; try again later");
    }
  }

  /** Counts a request of a client; 53400 when it has asked too often. */
  void requireInTime(InetAddress client) {
    if (!options.rates().take(client.getHostAddress(), limits().clientRequestsPerSecond())) {
      throw new DatabaseException(
          SqlState.CONFIGURATION_LIMIT_EXCEEDED,
          "too many requests from this client; try again in a second");
    }
  }

  /** The port that it listens on. */
  public int port() {
    return socket.getLocalPort();
  }

  /** Connections that are open. */
  public int connectionCount() {
    return connections.size();
  }

  /** Ends what clients have left that are gone or do not move; to be called now and then. */
  public void check() {
    long now = System.nanoTime();
    for (ClientConnection connection : connections) {
      try {
        connection.check(now);
      } catch (IOException e) {
        LOG.log(Level.DEBUG, "a client has gone: {0}", e.getMessage());
      }
    }
  }

  /**
   * Stops accepting, waits for running statements as long as the options say, then cancels what is
   * left and closes the connections.
   */
  @Override
  public void close() {
    closeQuietly(socket);
    connections.forEach(ClientConnection::stop);
    if (!awaitEnd(options.drain().get().toNanos())) {
      connections.forEach(ClientConnection::cancel);
      if (!awaitEnd(ANSWER_NANOS)) {
        LOG.log(Level.WARNING, "statements were still running when the PostgreSQL port closed");
      }
    }
    connections.forEach(ClientConnection::abort);
    threads.close();
  }

  /** Waits until no connection is open; false when the time is over before. */
  private boolean awaitEnd(long nanos) {
    lock.lock();
    try {
      long left = nanos;
      while (!connections.isEmpty() && left > 0) {
        left = ended.awaitNanos(left);
      }
      return connections.isEmpty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      lock.unlock();
    }
  }
}
