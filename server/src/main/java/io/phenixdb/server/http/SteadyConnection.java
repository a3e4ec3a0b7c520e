package io.phenixdb.server.http;

import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.PlainHttp;
import io.phenixdb.server.limit.ClientPace;
import io.phenixdb.server.web.BrowserWatch;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import javax.servlet.http.HttpServletRequest;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP connection that detects a disconnected or slow client.
 *
 * <p>It breaks off a response whose client reads too slowly. Jetty's own limit counts the time that
 * the server takes, and so cuts clients off because the server is busy.
 */
final class SteadyConnection extends HttpConnection {
  private static final Logger LOG = System.getLogger(SteadyConnection.class.getName());

  /** The size of Jetty's buffer for requests, and so of the longest plain request. */
  private static final int REQUEST_BUFFER_BYTES = 8 << 10;

  private static final ThreadLocal<ByteBuffer> RECEIVED =
      ThreadLocal.withInitial(() -> BufferUtil.allocate(REQUEST_BUFFER_BYTES));

  private final ClientPresence clients;
  private final Semaphore waitingPlaces;
  private final @Nullable PlainRequests plainRequests;
  private final String clientAddress;
  private volatile @Nullable ClientPace pace;
  private volatile @Nullable String client;
  private volatile boolean endedHere;
  private boolean answering;

  private volatile @Nullable Reading reading;

  /** One run of Jetty's loop that reads and handles requests. Confined to its thread. */
  private static final class Reading {
    private final Thread thread = Thread.currentThread();
    private boolean ended;

    /** Whether the loop ran out of input between two requests. */
    private boolean idle;

    boolean isRunning() {
      return thread.equals(Thread.currentThread()) && !ended;
    }
  }

  private SteadyConnection(
      HttpConfiguration http, Connector connector, EndPoint endPoint, Factory factory) {
    super(http, connector, endPoint, HttpCompliance.RFC7230, false);
    this.clients = factory.clients;
    this.waitingPlaces = factory.waitingPlaces;
    this.plainRequests = factory.plainRequests;
    this.clientAddress =
        endPoint.getRemoteAddress() instanceof InetSocketAddress remote
            ? HostPort.normalizeHost(remote.getAddress().getHostAddress())
            : "";
  }

  /** Serves a driver's requests for as long as they follow each other closely. */
  @Override
  public void onFillable() {
    try (InputWait input = new InputWait(getEndPoint(), waitingPlaces)) {
      do {
        if (!servePlain() && !serveUntilIdle()) {
          return;
        }
      } while (input.await());
    }
    super.fillInterested();
  }

  /**
   * Answers the next request if it has arrived completely and has the usual form. Otherwise returns
   * false, and what was read is in Jetty's buffer.
   */
  private boolean servePlain() {
    PlainRequests plain = plainRequests;
    if (plain == null || client == null || !getParser().isStart() || !isRequestBufferEmpty()) {
      return false;
    }
    ByteBuffer input = RECEIVED.get();
    BufferUtil.clear(input);
    try {
      if (getEndPoint().fill(input) <= 0) {
        return false;
      }
      PlainHttp.Request request =
          PlainHttp.readRequest(input.array(), input.position(), input.limit());
      if (request != null && plain.answer(this, request)) {
        return true;
      }
      BufferUtil.append(getRequestBuffer(), input);
    } catch (IOException e) {
      getEndPoint().close(); // The client is gone, or too slow.
    } catch (RuntimeException | Error e) {
      LOG.log(Level.WARNING, "a request of the driver was not answered", e);
      getEndPoint().close();
    }
    return false;
  }

  /** The client's address, as Jetty's requests give it. */
  String clientAddress() {
    return clientAddress;
  }

  /** Returns true when the caller has to see to the next request. */
  private boolean serveUntilIdle() {
    Reading run = new Reading();
    reading = run;
    try {
      super.onFillable();
    } finally {
      run.ended = true;
    }
    return run.idle;
  }

  @Override
  public void fillInterested() {
    Reading current = reading;
    if (current != null && current.isRunning() && client != null && getParser().isStart()) {
      current.idle = true;
    } else {
      super.fillInterested();
    }
  }

  /** Sets the pace at which the response of the current request has to be read. */
  void pace(ClientPace wanted) {
    pace = wanted;
  }

  @Override
  public void onFlushed(long bytes) throws IOException {
    super.onFlushed(bytes);
    ClientPace wanted = pace;
    if (wanted != null && !wanted.keepsUp(bytes)) {
      throw new EofException(
          "the client reads more slowly than " + wanted.bytesPerSecond() + " bytes a second");
    }
  }

  /**
   * Whether a driver keeps this connection for as long as it lives; its first request says so, and
   * names the port that it comes from, which differs from the one seen here behind a proxy.
   */
  boolean isHeldBy(HttpServletRequest request, byte[] message) {
    if (client == null
        && request.getIntHeader(FrameProtocol.CLIENT_PORT) == request.getRemotePort()) {
      String connectionId = FrameProtocol.connectionId(message);
      if (connectionId != null) {
        client = connectionId;
        // The system tells when the client ends, so that idling is no sign of anything.
        getEndPoint().setIdleTimeout(0);
        clients.arrived(connectionId);
      }
    }
    return client != null;
  }

  /** Answers a driver's request while it is watched. */
  byte[] whileWatched(Supplier<byte[]> answer) {
    try (BrowserWatch.Watching watching = watch(Objects.requireNonNull(client))) {
      assert watching != null;
      return answer.get();
    }
  }

  /**
   * Has {@link ClientPresence} look whether the client is still there, until the result is closed;
   * if not, the database's connection of an id ends.
   */
  BrowserWatch.Watching watch(String connectionId) {
    synchronized (this) {
      answering = true;
    }
    clients.begins(this, connectionId);
    return () -> {
      clients.ends(this);
      synchronized (this) {
        answering = false;
      }
    };
  }

  /**
   * Whether the client has hung up although it waits for an answer. It sends nothing in that time,
   * so there is nothing to read but the end.
   */
  synchronized boolean isAbandoned() {
    if (!answering) {
      return false;
    }
    try {
      ByteBuffer unexpected = BufferUtil.allocate(1);
      int read = getEndPoint().fill(unexpected);
      if (read > 0) {
        getEndPoint().close();
      }
      return read != 0;
    } catch (IOException e) {
      return true;
    }
  }

  @Override
  public void onCompleted() {
    endedHere |= !getGenerator().isPersistent();
    super.onCompleted();
  }

  @Override
  public void onClose() {
    super.onClose();
    String gone = client;
    if (gone != null) {
      clients.left(gone, !endedHere);
    }
  }

  /** Makes such connections. */
  static final class Factory extends HttpConnectionFactory {
    private final ClientPresence clients;
    private final Semaphore waitingPlaces = new Semaphore(InputWait.MAX_THREADS);

    private final @Nullable PlainRequests plainRequests;

    /** Without {@code plainRequests}, all requests go to the handlers. */
    Factory(HttpConfiguration http, ClientPresence clients, @Nullable PlainRequests plainRequests) {
      super(http);
      this.clients = clients;
      this.plainRequests = plainRequests;
      setInputBufferSize(REQUEST_BUFFER_BYTES);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
      return configure(
          new SteadyConnection(getHttpConfiguration(), connector, endPoint, this),
          connector,
          endPoint);
    }
  }
}
