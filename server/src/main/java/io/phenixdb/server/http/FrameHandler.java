package io.phenixdb.server.http;

import io.phenixdb.executor.connection.avatica.FrameService;
import io.phenixdb.jdbc.wire.FrameProtocol;
import java.io.IOException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.HttpConnection;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;

/** Answers the driver's frames. */
final class FrameHandler extends AbstractHandler {
  private final FrameService frames;

  FrameHandler(FrameService frames) {
    this.frames = frames;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!target.equals(FrameProtocol.PATH)) {
      return;
    }
    base.setHandled(true);
    byte[] message = request.getInputStream().readNBytes(request.getContentLength());
    byte[] answer =
        HttpConnection.getCurrentConnection() instanceof SteadyConnection link
                && link.isHeldBy(request, message)
            ? link.whileWatched(() -> frames.answer(message))
            : frames.answer(message);
    response.setContentType("application/octet-stream");
    response.setContentLength(answer.length);
    response.getOutputStream().write(answer);
  }
}
