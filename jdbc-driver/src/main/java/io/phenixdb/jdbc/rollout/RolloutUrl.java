package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A parsed {@code jdbc:phenix-rollout:NAME;old={URL};new={URL};property=value}.
 *
 * @param initial the settings with which the rollout starts
 * @param timeoutMillis how long the new database may take to connect or to answer
 * @param readFunctions the user's functions without side effects, in upper case
 */
record RolloutUrl(
    String name,
    Endpoint oldDatabase,
    Endpoint newDatabase,
    Settings initial,
    int timeoutMillis,
    Set<String> readFunctions) {
  static final String PREFIX = "jdbc:phenix-rollout:";

  private static final List<String> PROPERTIES =
      List.of(
          "old", "new", "readPercent", "shadowPercent", "writes", "timeoutMillis", "readFunctions");

  /**
   * Parses a URL, whose properties override those beside it.
   *
   * @throws SQLException 08001; the message quotes no value, because a value may be a password
   */
  static RolloutUrl parse(String url, @Nullable Properties info) throws SQLException {
    Map<String, String> properties = new HashMap<>();
    if (info != null) {
      for (String key : info.stringPropertyNames()) {
        boolean credential = key.equals("user") || key.equals("password");
        if (credential) {
          properties.putIfAbsent("old." + key, info.getProperty(key));
        } else {
          properties.put(key, info.getProperty(key));
        }
      }
    }
    int nameEnd = endOfValue(url, PREFIX.length());
    String name = url.substring(PREFIX.length(), nameEnd);
    try {
      if (!isName(name)) {
        throw new IllegalArgumentException(
            "it must begin with " + PREFIX + "NAME; a name has letters, digits, '.', '-' and '_'");
      }
      readProperties(url, nameEnd + 1, properties);
      return of(name, properties);
    } catch (IllegalArgumentException e) {
      throw SqlErrors.of("08001", "bad rollout URL: " + e.getMessage());
    }
  }

  private static RolloutUrl of(String name, Map<String, String> properties) {
    double timeoutMillis = number(properties, "timeoutMillis", 5_000);
    if (!(timeoutMillis >= 1 && timeoutMillis <= 86_400_000)) {
      throw new IllegalArgumentException("timeoutMillis must be from 1 to 86400000");
    }
    Set<String> functions = new HashSet<>();
    for (String function : properties.getOrDefault("readFunctions", "").split(",", -1)) {
      functions.add(function.strip().toUpperCase(Locale.ROOT));
    }
    return new RolloutUrl(
        name,
        endpoint("old", properties),
        endpoint("new", properties),
        new Settings(
            number(properties, "readPercent", 0),
            number(properties, "shadowPercent", 0),
            Settings.Writes.named(properties.getOrDefault("writes", "old"))),
        (int) timeoutMillis,
        Set.copyOf(functions));
  }

  private static void readProperties(String url, int from, Map<String, String> properties) {
    Set<String> seen = new HashSet<>();
    int at = from;
    while (at < url.length()) {
      int equals = url.indexOf('=', at);
      String key = equals < 0 ? "" : url.substring(at, equals).strip();
      if (!isName(key)) {
        throw new IllegalArgumentException("expected name=value at character " + (at + 1));
      }
      if (!PROPERTIES.contains(key) && !key.startsWith("old.") && !key.startsWith("new.")) {
        throw new IllegalArgumentException(
            "unknown property '"
                + key
                + "'; known are "
                + String.join(", ", PROPERTIES)
                + ", old.* and new.*. Put a value that contains ';' in braces");
      }
      if (!seen.add(key)) {
        throw new IllegalArgumentException("the property '" + key + "' is given twice");
      }
      boolean braced = url.startsWith("{", equals + 1);
      int end = braced ? endOfBraces(url, equals + 1, key) : endOfValue(url, equals);
      properties.put(
          key,
          braced
              ? url.substring(equals + 2, end - 1).replace("}}", "}")
              : url.substring(equals + 1, end));
      at = end + 1;
    }
  }

  private static int endOfValue(String url, int from) {
    int semicolon = url.indexOf(';', from);
    return semicolon < 0 ? url.length() : semicolon;
  }

  /** Finds the position after the closing brace. As in ODBC, a doubled one stands for itself. */
  private static int endOfBraces(String url, int from, String key) {
    int brace = url.indexOf('}', from);
    while (brace >= 0 && url.startsWith("}}", brace)) {
      brace = url.indexOf('}', brace + 2);
    }
    if (brace < 0 || endOfValue(url, brace) != brace + 1) {
      throw new IllegalArgumentException(
          "the value of '" + key + "' must end with '}'; write '}}' for a brace inside it");
    }
    return brace + 1;
  }

  private static boolean isName(String text) {
    return !text.isEmpty()
        && text.chars().allMatch(c -> Character.isLetterOrDigit(c) || ".-_".indexOf(c) >= 0);
  }

  private static double number(Map<String, String> properties, String key, double absent) {
    try {
      return properties.containsKey(key) ? Double.parseDouble(properties.get(key)) : absent;
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(key + " must be a number", e);
    }
  }

  private static Endpoint endpoint(String side, Map<String, String> properties) {
    String url = properties.get(side);
    if (url == null || !url.regionMatches(true, 0, "jdbc:", 0, 5) || Rollout.accepts(url)) {
      throw new IllegalArgumentException(
          "it needs the JDBC URL of the " + side + " database: ;" + side + "={jdbc:...}");
    }
    Map<String, String> own = new HashMap<>();
    properties.forEach((key, value) -> {
      if (key.startsWith(side + ".")) {
        own.put(key.substring(side.length() + 1), value);
      }
    });
    return new Endpoint(side, url, own);
  }

  /** Whether both URLs describe the same rollout. Their credentials may differ. */
  boolean agreesWith(RolloutUrl other) {
    return oldDatabase.url().equals(other.oldDatabase.url())
        && newDatabase.url().equals(other.newDatabase.url())
        && initial.equals(other.initial)
        && timeoutMillis == other.timeoutMillis
        && readFunctions.equals(other.readFunctions);
  }

  /** Whether the application's SQL has MySQL's strings and comments. */
  boolean isMySql() {
    return oldDatabase.url().startsWith("jdbc:mysql:")
        || oldDatabase.url().startsWith("jdbc:mariadb:");
  }
}
