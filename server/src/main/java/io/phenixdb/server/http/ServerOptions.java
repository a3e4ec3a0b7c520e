package io.phenixdb.server.http;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The listening options of a server.
 *
 * @param host address to bind, 127.0.0.1 unless clients elsewhere are wanted
 * @param port 0 for any free one, up to 65,535
 * @param postgresPort for PostgreSQL's clients: 0 for any free one, {@link #NO_PORT} for none
 * @param maxRequestBytes longest request, 1 KiB to 2 GiB
 * @param idleConnection when an unused connection is closed: at least a second, or zero to keep it
 *     while its client is alive
 * @param drain how long running requests may take to end when the server stops
 * @param tls null for plain HTTP
 * @param limits what clients may take together
 * @param traces where an OpenTelemetry collector takes spans, or null for none
 * @param interfaces Flight SQL and GraphQL
 */
public record ServerOptions(
    String host,
    int port,
    int postgresPort,
    long maxRequestBytes,
    Duration idleConnection,
    Duration drain,
    @Nullable ServerTls tls,
    ServerLimits limits,
    @Nullable URI traces,
    OptionalInterfaces interfaces) {
  /** The port unless told otherwise. */
  public static final int DEFAULT_PORT = 8765;

  /** In the place of a port that is not wanted. */
  public static final int NO_PORT = -1;

  /** The longest request unless told otherwise. */
  public static final long DEFAULT_MAX_REQUEST_BYTES = 256L << 20;

  /** On the loopback address, with defaults for the rest. */
  public static ServerOptions onLoopback(int port) {
    return new ServerOptions(
        "127.0.0.1",
        port,
        NO_PORT,
        DEFAULT_MAX_REQUEST_BYTES,
        Duration.ZERO,
        Duration.ofSeconds(10),
        null,
        ServerLimits.DEFAULT,
        null,
        OptionalInterfaces.NONE);
  }

  /** The same with a port for PostgreSQL's clients, 0 for any free one. */
  public ServerOptions withPostgresPort(int wanted) {
    return changed(copy -> copy.postgresPort = wanted);
  }

  /** The same with Flight SQL or GraphQL. */
  public ServerOptions withInterfaces(OptionalInterfaces wanted) {
    return changed(copy -> copy.interfaces = wanted);
  }

  /** The same with TLS. */
  public ServerOptions withTls(ServerTls wanted) {
    return changed(copy -> copy.tls = wanted);
  }

  /** The same with another longest request. */
  public ServerOptions withMaxRequestBytes(long wanted) {
    return changed(copy -> copy.maxRequestBytes = wanted);
  }

  /** The same with another time that connections may idle. */
  public ServerOptions withIdleConnection(Duration wanted) {
    return changed(copy -> copy.idleConnection = wanted);
  }

  /** How long a client is waited for if the server cannot tell whether it is alive. */
  Duration silence() {
    return idleConnection.isZero() ? Duration.ofHours(1) : idleConnection;
  }

  /** The same with another time to end running requests. */
  public ServerOptions withDrain(Duration wanted) {
    return changed(copy -> copy.drain = wanted);
  }

  /** The same with other limits. */
  public ServerOptions withLimits(ServerLimits wanted) {
    return changed(copy -> copy.limits = wanted);
  }

  /** The same on another address. */
  public ServerOptions withHost(String other) {
    return changed(copy -> copy.host = other);
  }

  /** The same with spans for a collector. */
  public ServerOptions withTraces(URI collector) {
    return changed(copy -> copy.traces = collector);
  }

  /**
   * Whether only processes of this machine can reach it.
   *
   * @throws IllegalArgumentException when there is no such host
   */
  public boolean isLocal() {
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (!address.isLoopbackAddress()) {
          return false;
        }
      }
      return true;
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException("there is no host '" + host + "'", e);
    }
  }

  public ServerOptions {
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " is not between 0 and 65535");
    }
    if (postgresPort < NO_PORT || postgresPort > 65_535) {
      throw new IllegalArgumentException(
          "port " + postgresPort + " for PostgreSQL's clients is not between 0 and 65535");
    }
    if (maxRequestBytes < 1024 || maxRequestBytes > 2L << 30) {
      throw new IllegalArgumentException(
          "a request limit of " + maxRequestBytes + " bytes is not between 1 KiB and 2 GiB");
    }
    if ((!idleConnection.isZero() && idleConnection.compareTo(Duration.ofSeconds(1)) < 0)
        || drain.isNegative()) {
      throw new IllegalArgumentException("bad durations: " + idleConnection + ", " + drain);
    }
  }

  /** The components that a copy may change. */
  private final class Copy {
    String host = ServerOptions.this.host;
    int postgresPort = ServerOptions.this.postgresPort;
    long maxRequestBytes = ServerOptions.this.maxRequestBytes;
    Duration idleConnection = ServerOptions.this.idleConnection;
    Duration drain = ServerOptions.this.drain;
    @Nullable ServerTls tls = ServerOptions.this.tls;
    ServerLimits limits = ServerOptions.this.limits;
    @Nullable URI traces = ServerOptions.this.traces;
    OptionalInterfaces interfaces = ServerOptions.this.interfaces;
  }

  private ServerOptions changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new ServerOptions(
        copy.host,
        port,
        copy.postgresPort,
        copy.maxRequestBytes,
        copy.idleConnection,
        copy.drain,
        copy.tls,
        copy.limits,
        copy.traces,
        copy.interfaces);
  }
}
