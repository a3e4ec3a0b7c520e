package io.phenixdb.server.http;

import io.phenixdb.server.limit.ClientPace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.io.IdleTimeout;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.HttpOutput;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.FutureCallback;

/**
 * Gives clients that neither send nor read on a limited time while a request is handled: each of
 * them holds a thread and a place of the server. Between requests a connection may idle for longer,
 * and a statement may take any time: only waiting for the client counts.
 *
 * <p>Short messages fit into the buffers of the network and are never waited for, so they do not
 * pay for a timer.
 */
final class StalledClientHandler extends HandlerWrapper {
  private static final int SHORT_BYTES = 16 << 10;

  private final long waitMillis;
  private final int bytesPerSecond;
  private final LongSupplier nanoTime;

  /**
   * A handler with limits.
   *
   * @param waitMillis longest wait for the next bytes to come or go, and how long the server waits
   *     in all before it looks at the rate
   * @param bytesPerSecond that a client has to send or read on average ({@link ClientPace})
   * @param nanoTime a clock such as {@link System#nanoTime}
   */
  StalledClientHandler(long waitMillis, int bytesPerSecond, LongSupplier nanoTime) {
    this.waitMillis = waitMillis;
    this.bytesPerSecond = bytesPerSecond;
    this.nanoTime = nanoTime;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    EndPoint client = base.getHttpChannel().getEndPoint();
    long idleMillis = client.getIdleTimeout();
    HttpOutput output = base.getResponse().getHttpOutput();
    ClientPace reading = pace();
    if (HttpConnection.getCurrentConnection() instanceof SteadyConnection connection) {
      connection.pace(reading);
    }
    output.setInterceptor(new LongWrites(output.getInterceptor(), client, reading));
    base.getHttpInput().addInterceptor(new SteadyBody(pace()));
    if (request.getContentLengthLong() > SHORT_BYTES
        || request.getHeader("Transfer-Encoding") != null) {
      limitWaits(client);
    }
    try {
      super.handle(target, base, request, response);
    } catch (EofException gone) {
      if (response.isCommitted()) {
        throw gone;
      }
      // The client went away in the middle of its request: no failure of the server.
      base.setHandled(true);
      response.setHeader("Connection", "close");
      response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
    } finally {
      if (client.getIdleTimeout() != idleMillis) {
        client.setIdleTimeout(idleMillis);
      }
    }
  }

  /** Writes a response that does not pass through the handlers, within the same limits. */
  void write(SteadyConnection connection, ByteBuffer... response) throws IOException {
    EndPoint client = connection.getEndPoint();
    if (client.flush(response)) {
      return;
    }
    long idleMillis = client.getIdleTimeout();
    connection.pace(pace());
    limitWaits(client);
    try {
      FutureCallback written = new FutureCallback();
      client.write(written, response);
      written.get();
    } catch (ExecutionException e) {
      throw new EofException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EofException(e);
    } finally {
      client.setIdleTimeout(idleMillis);
    }
  }

  /**
   * Limits how long the next bytes may take, from now on. Jetty can lose a timer that it starts
   * with almost nothing left, which is why the time before must not count.
   */
  private void limitWaits(EndPoint client) {
    EndPoint network =
        client instanceof SslConnection.DecryptedEndPoint secured
            ? secured.getSslConnection().getEndPoint()
            : client;
    if (network instanceof IdleTimeout timer) {
      timer.notIdle();
    }
    client.setIdleTimeout(waitMillis);
  }

  private ClientPace pace() {
    return new ClientPace(waitMillis, bytesPerSecond, nanoTime);
  }

  /** Limits the time of writes that may have to wait for the client. */
  private final class LongWrites implements HttpOutput.Interceptor {
    private final HttpOutput.Interceptor next;
    private final EndPoint client;
    private final ClientPace pace;

    LongWrites(HttpOutput.Interceptor next, EndPoint client, ClientPace pace) {
      this.next = next;
      this.client = client;
      this.pace = pace;
    }

    @Override
    public void write(ByteBuffer content, boolean last, Callback callback) {
      if (content.remaining() > SHORT_BYTES && client.getIdleTimeout() != waitMillis) {
        limitWaits(client);
      }
      pace.waitFromNow();
      next.write(content, last, callback);
    }

    @Override
    public HttpOutput.Interceptor getNextInterceptor() {
      return next;
    }

    @Override
    public boolean isOptimizedForDirectBuffers() {
      return next.isOptimizedForDirectBuffers();
    }
  }
}
