package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Refuses statements that could reach an encrypted column without naming it. It asks the catalog
 * only about a statement that uses a whole row, a position or an implicit key.
 */
final class StatementForms {
  /** The first words of the statements that give a value to a column only by its name. */
  private static final Set<String> KNOWN =
      Set.of(
          ("( ; select with values table insert update delete merge create alter drop truncate comment"
                  + " begin start commit end rollback abort savepoint release set reset use show describe desc"
                  + " checkpoint check analyze analyse vacuum reindex cluster backup restore verify grant revoke reassign"
                  + " advance import execute deallocate discard refresh lock listen unlisten notify")
              .split(" "));

  private final Connection plain;
  private final Map<String, EncryptedColumn> columns;

  StatementForms(Connection plain, Map<String, EncryptedColumn> columns) {
    this.plain = plain;
    this.columns = columns;
  }

  /** Raises 0A000 unless all uses of encrypted columns in a statement name them. */
  void check(StatementTokens tokens, RowSources sources) throws SQLException {
    for (int at = 0; at < tokens.size(); at++) {
      if (at == 0 || tokens.is(at - 1, ";")) {
        requireKnown(tokens, at);
      }
      if (tokens.is(at, "u") && tokens.is(at + 1, "&") && tokens.text(at + 2).startsWith("\"")) {
        throw refused("a name cannot have Unicode escapes");
      }
    }
    List<Column> hidden = encryptedIn(sources.usedWithoutColumnNames());
    if (!hidden.isEmpty()) {
      throw refused(
          "the columns of "
              + hidden.get(0).table()
              + " cannot be used by position or as a whole row; name each one");
    }
  }

  private void requireKnown(StatementTokens tokens, int at) throws SQLException {
    switch (tokens.text(at)) {
      case "explain" -> {
        int next =
            tokens.is(at + 1, "(") && !tokens.is(at + 2, "select", "with", "(")
                ? tokens.closer(at + 1) + 1
                : at + 1;
        while (tokens.is(
            next, "analyze", "analyse", "verbose", "plan", "for", "format", "as", "json", "text")) {
          next++;
        }
        requireKnown(tokens, next);
      }
      case "prepare" ->
          requireKnown(tokens, tokens.is(at + 2, "(") ? tokens.closer(at + 2) + 2 : at + 3);
      case "observe" -> requirePlainKey(tokens.name(tokens.endOfName(at + 1)));
      case "entangle", "traverse" -> {
        // Only a deterministic column can be a key.
        if (columns.values().stream()
            .anyMatch(column -> column.mode() == EncryptedColumn.Mode.DETERMINISTIC)) {
          throw refused(
              "ENTANGLE and TRAVERSE could send a key as plaintext; use INSERT or GRAPH_TABLE");
        }
      }
      case "call" -> {
        if (!tokens.is(tokens.endOfName(at + 1) + 2, ")", "")) {
          throw refused("CALL cannot have arguments, which would be sent as plaintext");
        }
      }
      case "copy" -> throw refused("COPY is not supported; use a batch of INSERT");
      default -> {
        if (!KNOWN.contains(tokens.text(at))) {
          throw refused(
              "the driver cannot check a statement that begins with '"
                  + tokens.text(at)
                  + "' for plaintext");
        }
      }
    }
  }

  private void requirePlainKey(String table) throws SQLException {
    for (Column column : encryptedIn(Set.of(table))) {
      List<String> key = new ArrayList<>();
      try (ResultSet rows =
          plain.getMetaData().getPrimaryKeys(null, column.schema(), column.table())) {
        while (rows.next()) {
          key.add(rows.getString("COLUMN_NAME"));
        }
      }
      if (key.isEmpty() || key.contains(column.name())) {
        throw refused("OBSERVE would send the key of " + table + " as plaintext; use SELECT");
      }
    }
  }

  private record Column(String schema, String table, String name) {}

  /** The encrypted columns of the tables and views with some names, in any schema. */
  private List<Column> encryptedIn(Set<String> tables) throws SQLException {
    List<Column> found = new ArrayList<>();
    if (tables.isEmpty()) {
      return found;
    }
    // The names may be any words of the statement, so they are not sent.
    try (PreparedStatement find =
        plain.prepareStatement(
            "SELECT table_schema, table_name, column_name FROM information_schema.columns WHERE lower(column_name) = ANY (?)"
                + " AND table_schema NOT IN ('sys', 'information_schema', 'pg_catalog')")) {
      find.setObject(1, columns.keySet());
      try (ResultSet rows = find.executeQuery()) {
        while (rows.next()) {
          if (tables.contains(rows.getString(2).toLowerCase(Locale.ROOT))) {
            found.add(new Column(rows.getString(1), rows.getString(2), rows.getString(3)));
          }
        }
      }
    }
    return found;
  }

  private static SQLException refused(String rule) {
    return SqlErrors.of("0A000", "with encryptedColumns, " + rule);
  }
}
