package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.wire.PlainHttp;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.jspecify.annotations.Nullable;

/**
 * One network connection to a server. It reads responses of the {@linkplain PlainHttp usual form}
 * itself and leaves all others to HttpCore. Confined to one thread at a time, except for closing.
 */
final class HttpConnection extends DefaultBHttpClientConnection {
  private static final int BUFFER_BYTES = 16 << 10;

  /** Memory for a longer response is allocated as its bytes arrive. */
  private static final int MAX_PRESIZED_BYTES = 8 << 20;

  private final Socket socket;
  private final Input input;
  private final OutputStream output;
  private int timeoutMillis = -1;
  private boolean answered;

  /**
   * What a server has answered.
   *
   * @param keepAlive whether the connection takes another request
   */
  @SuppressWarnings("ArrayRecordComponent")
  record Response(int status, @Nullable String retryAfter, byte[] content, boolean keepAlive) {}

  /** Takes over a connected socket. */
  HttpConnection(Socket socket) throws IOException {
    super(Http1Config.custom().setBufferSize(BUFFER_BYTES).build());
    this.socket = socket;
    this.input = new Input(socket.getInputStream());
    this.output = new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES);
    bind(
        new SocketHolder(socket) {
          @Override
          protected InputStream getInputStream(Socket same) {
            return input;
          }
        });
  }

  /** Whether a response has arrived on this connection. */
  boolean isAnswered() {
    return answered;
  }

  int localPort() {
    return socket.getLocalPort();
  }

  /** Sets the longest wait for the next bytes of a response, 0 for none. */
  void limitWaits(int millis) throws IOException {
    if (millis != timeoutMillis) {
      socket.setSoTimeout(millis);
      timeoutMillis = millis;
    }
  }

  void send(byte[] head, byte[] content) throws IOException {
    output.write(head);
    output.write(content);
    output.flush();
  }

  /** Waits for the response to a request that was sent completely. */
  Response receive() throws IOException, HttpException {
    // The server answers the first request of a connection in the general form.
    byte[] content = answered ? input.readPlainResponse() : null;
    return content == null ? receiveAny() : new Response(HttpStatus.SC_OK, null, content, true);
  }

  /** Reads a response of any form, of which HttpCore may have seen the first bytes. */
  Response receiveAny() throws IOException, HttpException {
    ClassicHttpResponse response = receiveResponseHeader();
    answered = true;
    receiveResponseEntity(response);
    Header retry = response.getFirstHeader("Retry-After");
    return new Response(
        response.getCode(),
        retry == null ? null : retry.getValue(),
        content(response.getEntity()),
        DefaultConnectionReuseStrategy.INSTANCE.keepAlive(null, response, null));
  }

  private static byte[] content(HttpEntity entity) throws IOException {
    long length = entity.getContentLength();
    if (length < 0 || length > MAX_PRESIZED_BYTES) {
      byte[] content = EntityUtils.toByteArray(entity);
      return content == null ? new byte[0] : content;
    }
    try (InputStream stream = entity.getContent()) {
      return readFully(stream, (int) length);
    }
  }

  private static byte[] readFully(InputStream stream, int length) throws IOException {
    byte[] content = new byte[length];
    new DataInputStream(stream).readFully(content);
    return content;
  }

  /**
   * The socket's input, whose next bytes can be looked at without taking them. A subclass of
   * BufferedInputStream would pin the carrier of a virtual thread on JDK 21.
   */
  private static final class Input extends InputStream {
    private final InputStream socket;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int position;
    private int limit;

    Input(InputStream socket) {
      this.socket = socket;
    }

    /** Waits for a byte; false at the end. */
    private boolean fill() throws IOException {
      if (position == limit) {
        limit = Math.max(0, socket.read(buffer));
        position = 0;
      }
      return position < limit;
    }

    /** The content of a response of the usual form; or null, and then no byte was taken. */
    byte @Nullable [] readPlainResponse() throws IOException {
      PlainHttp.ResponseHead head =
          fill() ? PlainHttp.readResponseHead(buffer, position, limit) : null;
      if (head == null || head.contentBytes() > MAX_PRESIZED_BYTES) {
        return null;
      }
      position += head.headBytes();
      return readFully(this, head.contentBytes());
    }

    @Override
    public int read() throws IOException {
      return fill() ? buffer[position++] & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (position == limit) {
        return socket.read(bytes, offset, length);
      }
      int count = Math.min(length, limit - position);
      System.arraycopy(buffer, position, bytes, offset, count);
      position += count;
      return count;
    }
  }
}
