package io.phenixdb.server.http;

import io.phenixdb.executor.value.HeapLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import javax.servlet.ReadListener;
import javax.servlet.ServletException;
import javax.servlet.ServletInputStream;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletRequestWrapper;
import javax.servlet.http.HttpServletResponse;
import org.apache.calcite.avatica.metrics.noop.NoopMetricsSystem;
import org.apache.calcite.avatica.remote.Service;
import org.apache.calcite.avatica.server.AvaticaJsonHandler;
import org.apache.calcite.avatica.server.AvaticaProtobufHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;

/**
 * Answers Avatica's messages in the form that they come in: JSON or protocol buffers. The first
 * byte identifies the format, because Avatica's client sends no content type for either.
 */
final class AvaticaEndpoint extends AbstractHandler {
  /** Avatica makes several objects of a value that takes two bytes. */
  private static final long MAX_BYTES = 2 * HeapLimits.VALUES;

  private final AvaticaProtobufHandler protobuf;
  private final AvaticaJsonHandler json;

  AvaticaEndpoint(Service service) {
    protobuf = new AvaticaProtobufHandler(service, NoopMetricsSystem.getInstance());
    json = new AvaticaJsonHandler(service, NoopMetricsSystem.getInstance());
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    if (request.getContentLengthLong() > MAX_BYTES) {
      base.setHandled(true);
      response.sendError(
          HttpServletResponse.SC_REQUEST_ENTITY_TOO_LARGE,
          "a message of Avatica may have " + MAX_BYTES + " bytes with this heap");
      return;
    }
    byte[] message = request.getInputStream().readAllBytes();
    HttpServletRequest again = new ReadRequest(request, message);
    if (message.length > 0 && message[0] == '{') {
      json.handle(target, base, again, response);
    } else {
      protobuf.handle(target, base, again, response);
    }
  }

  /** A request whose body was read and is there to be read again. */
  private static final class ReadRequest extends HttpServletRequestWrapper {
    private final ByteArrayInputStream body;

    ReadRequest(HttpServletRequest request, byte[] body) {
      super(request);
      this.body = new ByteArrayInputStream(body);
    }

    @Override
    public ServletInputStream getInputStream() {
      return new ServletInputStream() {
        @Override
        public int read() {
          return body.read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
          return body.read(bytes, offset, length);
        }

        @Override
        public boolean isFinished() {
          return body.available() == 0;
        }

        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void setReadListener(ReadListener listener) {
          throw new IllegalStateException("the body is read by the thread that asks");
        }
      };
    }
  }
}
