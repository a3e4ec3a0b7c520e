package io.phenixdb.server.postgres;

import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.postgres.login.Opening;
import io.phenixdb.server.postgres.session.ClientSession;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Opens sessions with the database and settings of a client's startup message. Stateless. */
final class StartUp {

  private static final Set<String> NO_SETTINGS =
      Set.of("user", "database", "options", "replication");
  private static final Pattern OPTION =
      Pattern.compile("(?:-c\\s*|--)([\\w.-]+)=((?:\\\\.|[^\\s\\\\])*)\\s*");

  private StartUp() {}

  /**
   * The database that the client wants.
   *
   * @throws DatabaseException 3D000 for one that does not exist
   */
  static Database database(Database main, Opening.Session opening) {
    Map<String, String> parameters = opening.parameters();
    String wanted = parameters.getOrDefault("database", parameters.getOrDefault("user", ""));
    return main.sibling(wanted);
  }

  /**
   * Applies the client's settings, as SET does. Unless it says otherwise, transactions are READ
   * COMMITTED, for programs for PostgreSQL count on updates that wait and do not fail, and schemas
   * and types have the names that they look for.
   */
  static void configure(Session session, ClientSession served, Opening.Session opening) {
    served.configure("catalog_names", "postgresql");

    opening
        .parameters()
        .forEach((name, value) -> {
          if (!NO_SETTINGS.contains(name)) {
            served.configure(name, value);
          }
        });
    for (List<String> option : options(opening.parameters().getOrDefault("options", ""))) {
      served.configure(option.getFirst().replace('-', '_'), option.getLast());
    }
  }

  /** Whether the client wants logical replication; 0A000 if it wants physical replication. */
  static boolean wantsReplication(Opening.Session opening) {
    String mode = opening.parameters().getOrDefault("replication", "");
    if (!Set.of("database", "", "false", "off", "no", "0").contains(mode)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "physical replication is not supported; connect with replication=database");
    }
    return mode.equals("database");
  }

  private static List<List<String>> options(String text) {
    List<List<String>> options = new ArrayList<>();
    Matcher option = OPTION.matcher(text.strip());
    int end = 0;
    while (option.find() && option.start() == end) {
      options.add(List.of(option.group(1), option.group(2).replaceAll("\\\\(.)", "$1")));
      end = option.end();
    }
    if (end < text.strip().length()) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "options are settings such as -c statement_timeout=5000, not '" + text + "'");
    }
    return options;
  }
}
