package io.phenixdb.server.spi;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP or gRPC headers that describe a session. Immutable.
 *
 * @param authorization the credentials, or null for none
 * @param database empty for the main database
 * @param settings applied in their order, as by SET
 */
public record SessionHeaders(
    @Nullable String authorization, String database, Map<String, String> settings) {

  public SessionHeaders {
    settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
  }

  /**
   * Reads the headers of a request.
   *
   * @param headers returns the value of a header by its name in lower case, or null
   * @throws DatabaseException 08P01 for malformed settings
   */
  public static SessionHeaders of(Function<String, @Nullable String> headers) {
    return new SessionHeaders(
        headers.apply("authorization"),
        decoded(Objects.requireNonNullElse(headers.apply("phenix-database"), "")),
        settings(Objects.requireNonNullElse(headers.apply("phenix-settings"), "")));
  }

  private static Map<String, String> settings(String text) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (text.isBlank()) {
      return settings;
    }
    for (String pair : text.split("&", -1)) {
      int equals = pair.indexOf('=');
      if (equals < 1) {
        throw new DatabaseException(
            SqlState.PROTOCOL_VIOLATION, "Phenix-Settings has the form name=value&name=value");
      }
      settings.put(decoded(pair.substring(0, equals)), decoded(pair.substring(equals + 1)));
    }
    return settings;
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION, "a header has a malformed percent-encoding", e);
    }
  }

  /** Leaves out the credentials. */
  @Override
  public String toString() {
    return "SessionHeaders[database=" + database + "]";
  }
}
