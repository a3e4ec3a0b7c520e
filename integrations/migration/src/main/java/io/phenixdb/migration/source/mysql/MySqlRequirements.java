package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.Row;
import io.phenixdb.migration.model.SqlConnection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the settings of a server and the privileges of its user, without changing anything. */
final class MySqlRequirements {
  private static final int WITHOUT_GRANT_TABLES = 1290;
  private static final Pattern GRANT =
      Pattern.compile("GRANT (.+?) ON (?:\\*|`((?:[^`]|``)+)`)\\.\\* TO ");

  private static final Map<String, String> SETTINGS =
      Map.of(
          "log_bin",
          "ON",
          "binlog_format",
          "ROW",
          "binlog_row_image",
          "FULL",
          "log_bin_compress",
          "OFF",
          "binlog_transaction_compression",
          "OFF",
          "binlog_row_value_options",
          "");

  private final SqlConnection connection;
  private final Set<String> global = new HashSet<>();
  private final Set<String> ofDatabase = new HashSet<>();

  MySqlRequirements(SqlConnection connection) throws SQLException {
    this.connection = connection;
    for (String line : grants()) {
      Matcher grant = GRANT.matcher(line);
      if (!grant.lookingAt()) {
        continue;
      }
      List<String> privileges = List.of(grant.group(1).split(", ?"));
      if (grant.group(2) == null) {
        global.addAll(privileges);
      } else if (connection
          .row("SELECT DATABASE() LIKE ?", grant.group(2).replace("``", "`"))
          .flag(0)) {
        ofDatabase.addAll(privileges);
      }
    }
    ofDatabase.addAll(global);
  }

  private List<String> grants() throws SQLException {
    try {
      return connection.texts("SHOW GRANTS");
    } catch (SQLException e) {
      if (e.getErrorCode() != WITHOUT_GRANT_TABLES) {
        throw e;
      }
      return List.of("GRANT ALL PRIVILEGES ON *.* TO anyone");
    }
  }

  private static boolean hasAny(Set<String> held, String... wanted) {
    return held.contains("ALL PRIVILEGES") || Stream.of(wanted).anyMatch(held::contains);
  }

  boolean seesAllDefinitions() {
    return Stream.of("SELECT", "SHOW VIEW", "TRIGGER")
        .allMatch(privilege -> hasAny(global, privilege));
  }

  boolean locksTables() {
    return hasAny(ofDatabase, "LOCK TABLES");
  }

  boolean seesAllTables() {
    return hasAny(ofDatabase, "SELECT");
  }

  Optional<String> followObstacle() throws SQLException {
    for (Row variable : connection.rows("SHOW GLOBAL VARIABLES LIKE '%bin%'")) {
      String value = SETTINGS.get(variable.text(0));
      if (value != null && !value.equals(variable.text(1))) {
        return Optional.of(
            "%s is '%s', not '%s'".formatted(variable.text(0), variable.text(1), value));
      }
    }
    Optional<String> ofLog = BinaryLog.obstacle(connection);
    if (ofLog.isPresent()) {
      return ofLog;
    }
    if (!hasAny(global, "REPLICATION SLAVE", "REPLICATION REPLICA")) {
      return lacks("REPLICATION SLAVE");
    }
    if (!hasAny(global, "RELOAD", "FLUSH_TABLES") && !locksTables()) {
      return lacks("RELOAD or LOCK TABLES");
    }
    boolean replica =
        connection.rows("SHOW GLOBAL STATUS LIKE 'Slave_running'").stream()
            .anyMatch(row -> row.flag(1));
    return replica && !connection.row("SELECT @@log_slave_updates").flag(0)
        ? Optional.of("the server is a replica without log_slave_updates")
        : Optional.empty();
  }

  /** The obstacle for a database whose triggers have these definers. */
  Optional<String> cutoverObstacle(List<String> definers) throws SQLException {
    for (String privilege :
        List.of("CREATE", "DROP", "ALTER", "TRIGGER", "INSERT", "UPDATE", "DELETE")) {
      if (!hasAny(ofDatabase, privilege)) {
        return lacks(privilege + " on the database");
      }
    }
    Row server =
        connection.row("SELECT @@log_bin_trust_function_creators, CURRENT_USER(), @@read_only");
    if (!server.flag(0) && !hasAny(global, "SUPER")) {
      return lacks(
          "SUPER, which creating triggers needs unless log_bin_trust_function_creators is ON");
    }
    if (server.flag(2) && !hasAny(global, "SUPER", "READ_ONLY ADMIN", "CONNECTION_ADMIN")) {
      return Optional.of("the server is read-only");
    }
    return definers.stream().allMatch(server.text(1)::equals)
            || hasAny(global, "SUPER", "SET USER", "SET_USER_ID", "SET_ANY_DEFINER")
        ? Optional.empty()
        : lacks(
            "SET USER (SET_ANY_DEFINER in MySQL), which restoring the triggers of other users needs");
  }

  private static Optional<String> lacks(String privilege) {
    return Optional.of("the user lacks the privilege " + privilege);
  }
}
