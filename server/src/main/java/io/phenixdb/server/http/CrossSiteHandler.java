package io.phenixdb.server.http;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what pages of other sites make a browser send (403); lets the rest through. Without it,
 * any web page that a developer visits could run statements on the local database.
 *
 * <p>Browsers name the page's origin in each POST; drivers send none. An origin that is the
 * request's own host is no proof either while the database asks for no password: a foreign name may
 * lead to the loopback address (DNS rebinding). Until then the host must be {@code localhost} or an
 * address.
 */
final class CrossSiteHandler extends AbstractHandler {
  /** Names that only this machine can give, and numeric addresses. */
  private static final Pattern OWN_HOST =
      Pattern.compile("(?:(?:[a-z0-9-]+\\.)*localhost|[0-9.]+|\\[[0-9a-f:.]+\\])(?::[0-9]+)?");

  private final BooleanSupplier withoutLogin;

  /**
   * A handler of a server.
   *
   * @param withoutLogin whether the database currently requires no password
   */
  CrossSiteHandler(BooleanSupplier withoutLogin) {
    this.withoutLogin = withoutLogin;
  }

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String origin = request.getHeader("Origin");
    if (origin != null && !isOwn(origin, request.getHeader("Host"))) {
      base.setHandled(true);
      response.setStatus(HttpServletResponse.SC_FORBIDDEN);
      response.setHeader("Connection", "close");
      response.setContentType("text/plain; charset=utf-8");
      response
          .getOutputStream()
          .write(
              "requests from pages of other sites are refused\n".getBytes(StandardCharsets.UTF_8));
    }
  }

  private boolean isOwn(String origin, @Nullable String host) {
    if (host == null) {
      return false;
    }
    String own = host.toLowerCase(Locale.ROOT);
    return own.equals(authority(origin))
        && (!withoutLogin.getAsBoolean() || OWN_HOST.matcher(own).matches());
  }

  private static @Nullable String authority(String origin) {
    try {
      String authority = URI.create(origin).getRawAuthority();
      return authority == null ? null : authority.toLowerCase(Locale.ROOT);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
