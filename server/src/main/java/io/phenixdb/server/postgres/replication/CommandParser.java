package io.phenixdb.server.postgres.replication;

import io.phenixdb.server.postgres.replication.ReplicationCommand.Snapshot;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parses the commands of the replication protocol, whose tokens are not those of SQL. */
final class CommandParser {
  private static final Pattern TOKEN =
      Pattern.compile("\\s*+(\"(?:[^\"]++|\"\")*+\"|'(?:[^']++|'')*+'|[\\p{L}\\p{N}_$/]++|\\S)");
  private static final Pattern POSITION = Pattern.compile("(\\p{XDigit}{1,8})/(\\p{XDigit}{1,8})");
  private static final int MAX_PROTOCOL = 4;

  private final Matcher tokens;

  /** The next token, or empty at the end. */
  private String next = "";

  private CommandParser(String text) {
    this.tokens = TOKEN.matcher(text);
    advance();
  }

  static @Nullable ReplicationCommand parse(String text) {
    CommandParser parser = new CommandParser(text);
    ReplicationCommand command = parser.command();
    if (command != null) {
      var _ = parser.take(";");
      parser.expect("");
    }
    return command;
  }

  private @Nullable ReplicationCommand command() {
    String word = next.toUpperCase(Locale.ROOT);
    advance();
    return switch (word) {
      case "IDENTIFY_SYSTEM" -> new ReplicationCommand.IdentifySystem();
      case "CREATE_REPLICATION_SLOT" -> create();
      case "DROP_REPLICATION_SLOT" -> new ReplicationCommand.DropSlot(name(), take("WAIT"));
      case "START_REPLICATION" -> start();
      case "ALTER_REPLICATION_SLOT",
          "READ_REPLICATION_SLOT",
          "TIMELINE_HISTORY",
          "BASE_BACKUP",
          "UPLOAD_MANIFEST" ->
          throw unsupported(word);
      default -> null;
    };
  }

  private ReplicationCommand create() {
    String name = name();
    boolean temporary = take("TEMPORARY");
    requireLogical();
    String plugin = name();
    Map<String, String> options = options();
    while (!next.isEmpty() && !next.equals(";")) { // The syntax before PostgreSQL 15.
      String word = name();
      switch (word) {
        case "export_snapshot" -> options.put("snapshot", "export");
        case "noexport_snapshot" -> options.put("snapshot", "nothing");
        case "use_snapshot" -> options.put("snapshot", "use");
        default -> options.put(word, "true");
      }
    }
    String snapshot = Objects.requireNonNullElse(options.remove("snapshot"), "export");
    refuse(options, "two_phase");
    options.remove("failover"); // Every slot survives a failover.
    requireNone(options);
    return new ReplicationCommand.CreateSlot(
        name,
        temporary,
        plugin,
        Stream.of(Snapshot.values())
            .filter(each -> each.name().equalsIgnoreCase(snapshot))
            .findAny()
            .orElseThrow(() -> invalid("SNAPSHOT is export, use or nothing, not " + snapshot)));
  }

  private ReplicationCommand start() {
    String slot = take("SLOT") ? name() : null;
    if (slot == null || !take("LOGICAL")) {
      throw unsupported("physical replication");
    }
    Matcher position = POSITION.matcher(next);
    if (!position.matches()) {
      throw unexpected("a position such as 0/0");
    }
    advance();
    Map<String, String> options = options();
    String version = Objects.requireNonNullElse(options.remove("proto_version"), "");
    if (!version.matches("[1-" + MAX_PROTOCOL + "]")) {
      throw unsupported("proto_version '" + version + "'");
    }
    if (!(options.remove("publication_names") instanceof String publications)) {
      throw invalid("the option publication_names is missing");
    }
    refuse(options, "binary");
    refuse(options, "two_phase");
    // These only allow messages that a server need not send. No change has an origin.
    options.keySet().removeAll(List.of("streaming", "messages", "origin"));
    requireNone(options);
    return new ReplicationCommand.Start(
        slot,
        (Long.parseLong(position.group(1), 16) << Integer.SIZE)
            | Long.parseLong(position.group(2), 16),
        new CommandParser(publications).names());
  }

  private Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    do {
      names.add(name());
    } while (take(","));
    expect("");
    return names;
  }

  private void requireLogical() {
    if (take("PHYSICAL")) {
      throw unsupported("physical replication");
    }
    expect("LOGICAL");
  }

  private Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    if (take("(")) {
      do {
        String name = name();
        options.put(name, next.equals(",") || next.equals(")") ? "true" : value());
      } while (take(","));
      expect(")");
    }
    return options;
  }

  private static void refuse(Map<String, String> options, String flag) {
    if (options.remove(flag) instanceof String value
        && !Set.of("false", "off", "0").contains(value.toLowerCase(Locale.ROOT))) {
      throw unsupported("the option " + flag);
    }
  }

  private static void requireNone(Map<String, String> options) {
    if (!options.isEmpty()) {
      throw invalid("unrecognized option: " + String.join(", ", options.keySet()));
    }
  }

  private String value() {
    return next.length() > 1 && next.startsWith("'") ? unquoted("'") : name();
  }

  private String name() {
    if (next.length() > 1 && next.startsWith("\"")) {
      return unquoted("\"");
    }
    if (!next.matches("[\\p{L}\\p{N}_$]+")) {
      throw unexpected("a name");
    }
    String name = next.toLowerCase(Locale.ROOT);
    advance();
    return name;
  }

  private String unquoted(String quote) {
    String text = next.substring(1, next.length() - 1).replace(quote + quote, quote);
    advance();
    return text;
  }

  private boolean take(String word) {
    boolean found = next.equalsIgnoreCase(word);
    if (found) {
      advance();
    }
    return found;
  }

  private void expect(String word) {
    if (!take(word)) {
      throw unexpected(word.isEmpty() ? "the end" : word);
    }
  }

  private void advance() {
    next = tokens.lookingAt() ? tokens.group(1) : "";
    if (!next.isEmpty()) {
      tokens.region(tokens.end(), tokens.regionEnd());
    }
  }

  private DatabaseException unexpected(String wanted) {
    return new DatabaseException(
        SqlState.SYNTAX_ERROR,
        "expected "
            + wanted
            + " in the replication command, found "
            + (next.isEmpty() ? "the end" : next));
  }

  private static DatabaseException invalid(String message) {
    return new DatabaseException(SqlState.INVALID_ARGUMENT, message);
  }

  private static DatabaseException unsupported(String what) {
    return new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported");
  }
}
