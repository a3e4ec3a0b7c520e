package io.phenixdb.server.http;

import io.phenixdb.executor.session.Caller;
import io.phenixdb.executor.session.Login;
import io.phenixdb.jdbc.wire.PlainHttp;
import java.io.IOException;
import javax.servlet.ServletException;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.HandlerWrapper;

/**
 * Runs each request on behalf of the client thread ({@link Caller}) that the driver names in a
 * header. Without one nothing is known of the client: each request has a caller of its own, and
 * never that of the server's thread, which serves many clients.
 */
final class CallerHandler extends HandlerWrapper {

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    String named = request.getHeader(PlainHttp.CALLER);
    Object caller = named == null ? new Object() : named;
    try {
      Caller.callAs(
          caller,
          () ->
              Login.withHeader(
                  request.getHeader("Authorization"),
                  () -> {
                    super.handle(target, base, request, response);
                    return caller;
                  }));
    } catch (IOException | ServletException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }
}
