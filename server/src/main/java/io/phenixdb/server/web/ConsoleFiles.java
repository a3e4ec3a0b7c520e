package io.phenixdb.server.web;

import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.handler.AbstractHandler;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's page under {@value #PATH}, to which {@code /} redirects. The page may not
 * load from other origins or be framed. Thread-safe.
 */
public final class ConsoleFiles extends AbstractHandler {
  /** Where the console's page is. */
  static final String PATH = "/console/";

  private static final String START = "index.html";

  /** Names of files that may exist: in this package, or in its folder with the editor library. */
  private static final Pattern FILE =
      Pattern.compile("(?:ace/)?[a-z0-9_-]+\\.(html|css|js|svg|png)");

  private static final Map<String, String> CONTENT_TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "png",
          "image/png",
          "svg",
          "image/svg+xml");

  private static final String CONTENT_SECURITY_POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

  /** A file as it is sent. */
  private record Content(byte[] bytes, String type, String tag) {}

  @Override
  public void handle(
      String target, Request base, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    if (!HttpMethod.GET.is(request.getMethod()) && !HttpMethod.HEAD.is(request.getMethod())) {
      return;
    }
    if (target.equals("/") || target.equals("/console")) {
      base.setHandled(true);
      response.setStatus(HttpServletResponse.SC_FOUND);
      String query = request.getQueryString();
      response.setHeader("Location", query == null ? PATH : PATH + "?" + query);
      return;
    }
    Content content = target.startsWith(PATH) ? find(target.substring(PATH.length())) : null;
    if (content != null) {
      base.setHandled(true);
      send(content, request, response);
    }
  }

  private static @Nullable Content find(String path) throws IOException {
    String name = path.isEmpty() ? START : path;
    Matcher matcher = FILE.matcher(name);
    if (!matcher.matches()) {
      return null;
    }
    try (InputStream file = ConsoleFiles.class.getResourceAsStream(name)) {
      if (file == null) {
        return null;
      }
      byte[] bytes = file.readAllBytes();
      CRC32C checksum = new CRC32C();
      checksum.update(bytes);
      String tag = '"' + HexFormat.of().toHexDigits((int) checksum.getValue()) + '"';
      return new Content(bytes, String.valueOf(CONTENT_TYPES.get(matcher.group(1))), tag);
    }
  }

  private static void send(
      Content content, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    response.setHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setHeader("Referrer-Policy", "no-referrer");
    response.setHeader("Cache-Control", "no-cache");
    response.setHeader("ETag", content.tag());
    if (content.tag().equals(request.getHeader("If-None-Match"))) {
      response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
      return;
    }
    response.setContentType(content.type());
    response.setContentLength(content.bytes().length);
    response.getOutputStream().write(content.bytes());
  }
}
