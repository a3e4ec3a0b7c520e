package io.phenixdb.migration.source;

import io.phenixdb.migration.model.MigrationException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a database server, split into its parts. {@link #toString} omits the credentials.
 *
 * @param hosts one or more hosts with optional ports, as the URL has them
 * @param properties the URL's parameters, with the user and the password
 */
public record ServerAddress(String hosts, String database, Map<String, String> properties) {

  /**
   * Parses {@code [jdbc:]scheme://[user[:password]@]hosts/database[?name=value&...]}.
   *
   * @param password applies if the URL has none
   */
  public static ServerAddress parse(String url, @Nullable String password) {
    int start = url.indexOf("://");
    if (start < 0) {
      throw new MigrationException(
          "the source's URL must have the form scheme://host:port/database");
    }
    String[] parts = url.substring(start + 3).split("\\?", 2);
    Map<String, String> properties = new HashMap<>();
    if (password != null) {
      properties.put("password", password);
    }
    int at = parts[0].lastIndexOf('@');
    if (at >= 0) {
      String[] credentials = parts[0].substring(0, at).split(":", 2);
      properties.put("user", decode(credentials[0]));
      if (credentials.length == 2) {
        properties.put("password", decode(credentials[1]));
      }
    }
    for (String parameter : parts.length == 2 ? parts[1].split("&", -1) : new String[0]) {
      String[] pair = parameter.split("=", 2);
      properties.put(pair[0], pair.length == 2 ? decode(pair[1]) : "");
    }
    String[] place = parts[0].substring(at + 1).split("/", 2);
    if (place.length < 2 || place[1].isEmpty()) {
      throw new MigrationException(
          "the source's URL names no database. In a password, write ? as %3F and & as %26.");
    }
    return new ServerAddress(place[0], decode(place[1]), Map.copyOf(properties));
  }

  /** Decodes percent escapes. A text with a stray percent sign is taken as it is. */
  public static String decode(String text) {
    try {
      return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return text;
    }
  }

  /** The properties for a driver: the defaults, overridden by those of the URL. */
  public Properties properties(Map<String, String> defaults) {
    Properties merged = new Properties();
    merged.putAll(defaults);
    merged.putAll(properties);
    return merged;
  }

  @Override
  public String toString() {
    return hosts + "/" + database;
  }
}
