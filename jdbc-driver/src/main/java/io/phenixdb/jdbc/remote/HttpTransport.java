package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.tls.TlsContexts;
import io.phenixdb.jdbc.wire.PlainHttp;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Posts messages to a server over connections that are kept open. A request is written and its
 * response read by the calling thread: a hand-over to another one would cost more than the round
 * trip. A request is never sent twice, so that no insert happens twice.
 *
 * <p>Thread-safe. One call takes one connection, so a JDBC connection has one, and another while a
 * second thread cancels.
 */
final class HttpTransport implements AutoCloseable {
  private static final int OK = 200;
  private static final int TOO_SLOW = 408;
  private static final int SERVER_ERROR = 500;
  private static final int TOO_OFTEN = 429;
  private static final int UNAVAILABLE = 503;
  private static final int TOO_LARGE = 413;
  private static final int HTTP_PORT = 80;
  private static final int HTTPS_PORT = 443;

  private static final int MAX_IDLE = 2;

  /** Longest wait for what a server said before it hung up. */
  private static final int REFUSAL_MILLIS = 1_000;

  /** Servers keep an idle connection for longer than that. */
  private static final long TRUSTED_NANOS = 1_000_000_000;

  /** Tells this process from others, so that a server knows which connections one thread uses. */
  private static final String PROCESS = UUID.randomUUID() + "-";

  private final URI root;
  private final String host;
  private final Map<String, String> paths = new ConcurrentHashMap<>();
  private final @Nullable SSLSocketFactory tls;
  private final LongSupplier nanoTime;
  private final int connectMillis;
  private final Deque<Idle> idle = new ArrayDeque<>();
  private final Set<HttpConnection> busy = ConcurrentHashMap.newKeySet();
  private volatile int timeoutMillis;
  private volatile boolean closed;

  /** Whether the server has answered anything: until then TLS may be what is wrong. */
  private volatile boolean answered;

  /** A connection that waits for its next request. */
  private record Idle(HttpConnection connection, long sinceNanos) {
    /**
     * Whether the other side has hung up. Asking costs a millisecond, so that a connection which
     * was used a moment ago is not asked.
     */
    boolean isLost(long nowNanos) throws IOException {
      return !connection.isOpen()
          || (nowNanos - sinceNanos > TRUSTED_NANOS && connection.isStale());
    }

    void close() {
      connection.close(CloseMode.IMMEDIATE);
    }
  }

  /**
   * A transport; nothing is connected yet.
   *
   * @param root the server, {@code http} or {@code https}
   * @param tls makes the sockets, or null for plain ones
   * @param connectMillis longest wait for a connection, 0 for the system's
   * @param timeoutMillis longest wait for an answer, 0 for none
   */
  HttpTransport(URI root, @Nullable SSLSocketFactory tls, int connectMillis, int timeoutMillis) {
    this(root, tls, connectMillis, timeoutMillis, System::nanoTime);
  }

  /** A transport with a clock of its own. */
  HttpTransport(
      URI root,
      @Nullable SSLSocketFactory tls,
      int connectMillis,
      int timeoutMillis,
      LongSupplier nanoTime) {
    this.tls = tls;
    this.nanoTime = nanoTime;
    this.root = root;
    this.host = new HttpHost(root.getScheme(), root.getHost(), root.getPort()).toHostString();
    this.connectMillis = connectMillis;
    this.timeoutMillis = timeoutMillis;
  }

  void setTimeoutMillis(int millis) {
    timeoutMillis = millis;
  }

  /** Longest wait for an answer in milliseconds, 0 for none. */
  int timeoutMillis() {
    return timeoutMillis;
  }

  /** The response to a message posted to a path below the root. */
  byte[] post(String path, byte[] message) throws SQLException {
    return post(path, message, timeoutMillis);
  }

  /**
   * The response to a message posted to a path below the root.
   *
   * @param limitMillis longest wait for a connection and then for the answer, 0 for none
   * @throws UnansweredException when the request was sent and not answered; after any other failure
   *     the server has not carried it out
   */
  byte[] post(String path, byte[] message, int limitMillis) throws SQLException {
    HttpConnection connection = null;
    boolean sent = false;
    boolean reusable = false;
    try {
      connection = connection(limitMillis);
      connection.limitWaits(limitMillis);
      try {
        connection.send(head(path, message, connection), message);
        sent = true;
      } catch (IOException e) {
        // A server may refuse a request before it has read all of it.
        if (!hasAnswer(connection)) {
          throw e;
        }
      }
      HttpConnection.Response response = sent ? connection.receive() : connection.receiveAny();
      answered = true;
      reusable = sent && response.keepAlive();
      return checked(response.status(), response.retryAfter(), response.content(), message.length);
    } catch (IOException | HttpException e) {
      throw failure(e, connection, sent, limitMillis);
    } finally {
      release(connection, reusable);
    }
  }

  private byte[] head(String path, byte[] message, HttpConnection connection) {
    return PlainHttp.requestHead(
        paths.computeIfAbsent(path, below -> root.resolve(below).getRawPath()),
        host,
        message.length,
        PROCESS + Thread.currentThread().getId(),
        connection.isAnswered() ? 0 : connection.localPort());
  }

  private static boolean hasAnswer(HttpConnection connection) {
    try {
      return connection.isDataAvailable(Timeout.ofMilliseconds(REFUSAL_MILLIS));
    } catch (IOException e) {
      return false;
    }
  }

  private SQLException failure(
      Exception cause, @Nullable HttpConnection connection, boolean sent, int limitMillis) {
    if (cause instanceof SocketTimeoutException && sent) {
      return new UnansweredException(
          "the server at " + root + " did not answer in " + limitMillis + " ms", cause);
    }
    if (cause instanceof SSLException secure && !answered) {
      return ClientTls.failure(root, secure);
    }
    if (tls != null && !answered && isUnanswered(connection)) {
      return ClientTls.ended(root, cause);
    }
    String what = "the server at " + root + " cannot be reached: " + why(cause);
    return sent
        ? new UnansweredException(what, cause)
        : SqlErrors.of("08006", what + "; nothing of the request was carried out", cause);
  }

  /** Whether a connection is new: in TLS 1.3 a client's certificate is looked at after that. */
  private static boolean isUnanswered(@Nullable HttpConnection connection) {
    return connection != null && !connection.isAnswered();
  }

  private static byte[] checked(int status, @Nullable String retryAfter, byte[] body, int sentBytes)
      throws SQLException {
    if (status == TOO_LARGE) {
      throw SqlErrors.of(
          "54000",
          "the server refused a request of "
              + sentBytes
              + " bytes as too large; send fewer or smaller parameters");
    }
    if (status == TOO_SLOW) {
      throw SqlErrors.of(
          "53400",
          "the server refused a request that reached it too slowly, nothing of it was carried out;"
              + " try again");
    }
    if (status == TOO_OFTEN || (status == UNAVAILABLE && retryAfter != null)) {
      boolean often = status == TOO_OFTEN;
      throw SqlErrors.of(
          often ? "53400" : "53300",
          (often ? "this client asks more often than the server allows" : "the server is busy")
              + "; try again in "
              + (retryAfter == null ? "1" : retryAfter)
              + " s");
    }
    if (status == UNAVAILABLE) {
      throw SqlErrors.of("57P01", "the server is shutting down");
    }
    if (status >= SERVER_ERROR) {
      throw new UnansweredException("something before the server answered HTTP " + status, null);
    }
    if (status != OK) {
      throw SqlErrors.of("08P01", "this is no PhenixDB server: it answered HTTP " + status);
    }
    return body;
  }

  private HttpConnection connection(int limitMillis) throws IOException {
    HttpConnection taken = kept();
    if (taken == null) {
      taken = connect(shorter(connectMillis, limitMillis));
    }
    busy.add(taken);
    if (closed) {
      release(taken, false);
      throw new SocketException("the connection was closed");
    }
    return taken;
  }

  /** A connection that waits and is still good, or null. */
  private @Nullable HttpConnection kept() throws IOException {
    for (Idle kept = takeIdle(); kept != null; kept = takeIdle()) {
      // The server may have closed it meanwhile; a request must not be lost that way.
      if (!kept.isLost(nanoTime.getAsLong())) {
        return kept.connection();
      }
      kept.close();
    }
    return null;
  }

  /** The shorter of two limits, of which 0 is none. */
  static int shorter(int millis, int otherMillis) {
    return millis == 0 || otherMillis == 0
        ? Math.max(millis, otherMillis)
        : Math.min(millis, otherMillis);
  }

  private synchronized @Nullable Idle takeIdle() {
    return idle.pollFirst();
  }

  private HttpConnection connect(int millis) throws IOException {
    SSLSocketFactory secure = tls;
    int port = root.getPort() >= 0 ? root.getPort() : secure != null ? HTTPS_PORT : HTTP_PORT;
    Socket socket = new Socket();
    boolean connected = false;
    try {
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(root.getHost(), port), millis);
      if (secure != null) {
        socket = secured(secure, socket, port, millis);
      }
      HttpConnection connection = new HttpConnection(socket);
      connected = true;
      return connection;
    } finally {
      if (!connected) {
        socket.close();
      }
    }
  }

  /** TLS over a connected socket; the certificate must be trusted and name the host. */
  private Socket secured(SSLSocketFactory sockets, Socket socket, int port, int millis)
      throws IOException {
    // A handshake that hangs must end as an attempt to connect does.
    socket.setSoTimeout(millis);
    SSLSocket secured = (SSLSocket) sockets.createSocket(socket, root.getHost(), port, true);
    SSLParameters parameters = secured.getSSLParameters();
    parameters.setProtocols(new String[] {TlsContexts.PROTOCOL});
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secured.setSSLParameters(parameters);
    secured.startHandshake();
    return secured;
  }

  private void release(@Nullable HttpConnection connection, boolean reusable) {
    if (connection == null) {
      return;
    }
    busy.remove(connection);
    synchronized (this) {
      if (reusable && !closed && idle.size() < MAX_IDLE) {
        idle.addFirst(new Idle(connection, nanoTime.getAsLong()));
        return;
      }
    }
    connection.close(CloseMode.IMMEDIATE);
  }

  /** Closes idle connections; those in use close when their call ends. */
  @Override
  public void close() {
    synchronized (this) {
      closed = true;
      idle.forEach(Idle::close);
      idle.clear();
    }
  }

  /** Closes all connections, also those in use: their calls fail at once. Never blocks. */
  void abort() {
    close();
    for (HttpConnection connection : busy) {
      connection.close(CloseMode.IMMEDIATE);
    }
  }

  private static String why(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause.getMessage() != null) {
        return cause.getMessage();
      }
    }
    return failure.getClass().getSimpleName();
  }
}
