package io.phenixdb.server.telemetry;

import io.phenixdb.server.spi.SessionHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import javax.servlet.http.HttpServletRequest;
import javax.servlet.http.HttpServletResponse;
import org.eclipse.jetty.util.MultiMap;
import org.eclipse.jetty.util.UrlEncoded;
import org.jspecify.annotations.Nullable;

/** The headers and URL parameters of a request. Confined to its thread. */
final class TelemetryRequest {
  private static final String TOKEN_SCHEME = "Token ";

  private final HttpServletRequest request;
  private final Instant arrival;
  private final MultiMap<String> parameters = new MultiMap<>();

  /** The servlet's own parameters would consume a body that curl has labelled as a form. */
  TelemetryRequest(HttpServletRequest request, Instant arrival) {
    this.request = request;
    this.arrival = arrival;
    String query = Objects.requireNonNullElse(request.getQueryString(), "");
    try {
      UrlEncoded.decodeUtf8To(query, 0, query.length(), parameters);
    } catch (IllegalArgumentException e) {
      throw new HttpRefusal(
          HttpServletResponse.SC_BAD_REQUEST, "the URL has a malformed percent-encoding");
    }
  }

  Instant arrival() {
    return arrival;
  }

  /** A parameter of the URL, or an empty text. */
  String parameter(String name) {
    return Objects.requireNonNullElse(parameters.getValue(name, 0), "");
  }

  /** The content type in lower case and without spaces, or an empty text. */
  String contentType() {
    return Objects.requireNonNullElse(request.getContentType(), "")
        .replace(" ", "")
        .toLowerCase(Locale.ROOT);
  }

  /** The login, which also takes InfluxDB's ways to give credentials and a database. */
  SessionHeaders session() {
    SessionHeaders headers = SessionHeaders.of(request::getHeader);
    String named = parameter("db").isEmpty() ? parameter("bucket") : parameter("db");
    return new SessionHeaders(
        authorization(headers.authorization()),
        headers.database().isEmpty() ? named : headers.database(),
        headers.settings());
  }

  private @Nullable String authorization(@Nullable String header) {
    if (header == null) {
      String credentials = parameter("u") + ":" + parameter("p");
      return credentials.equals(":") ? null : basic(credentials);
    }
    if (!header.regionMatches(true, 0, TOKEN_SCHEME, 0, TOKEN_SCHEME.length())) {
      return header;
    }
    String token = header.substring(TOKEN_SCHEME.length()).strip();
    return token.contains(":") ? basic(token) : "Bearer " + token;
  }

  private static String basic(String credentials) {
    return "Basic "
        + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
  }
}
