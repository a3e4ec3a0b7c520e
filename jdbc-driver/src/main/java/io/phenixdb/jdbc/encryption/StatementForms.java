package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.error.SqlErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Refuses statements that could reach an encrypted column without naming it. It asks the catalog
 * only about a statement that uses a whole row, a position or an implicit key.
 */
final class StatementForms {
  private final Connection plain;
  private final Map<String, EncryptedColumn> columns;

  StatementForms(Connection plain, Map<String, EncryptedColumn> columns) {
    this.plain = plain;
    this.columns = columns;
  }

  /** Raises 0A000 unless all uses of encrypted columns in a statement name them. */
  void check(StatementTokens tokens, RowSources sources) throws SQLException {
    for (int at = 0; at < tokens.size(); at++) {
      if (at == 0 || tokens.is(at - 1, ";") || isInsertVariant(tokens, at)) {
        requireSafe(tokens, at, sources);
      }
      if (tokens.is(at, "for") && tokens.is(at + 1, "values") && !tokens.is(at + 2, "with", "(")) {
        requirePlainPartitionKeys(tokens.names());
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

  /** Whether a variant of INSERT begins at a token, which can be in or after a WITH clause. */
  private static boolean isInsertVariant(StatementTokens tokens, int at) {
    return tokens.is(at, "insert") && tokens.is(at + 2, "into");
  }

  /** Raises 0A000 unless the statement that begins at a token is of a kind known to be safe. */
  private void requireSafe(StatementTokens tokens, int at, RowSources sources) throws SQLException {
    switch (StatementKind.at(tokens, at)) {
      case DATA, DEFINITION, COMMAND, EXECUTE -> {}
      case EXPLAIN -> requireSafe(tokens, explained(tokens, at + 1), sources);
      case PREPARE -> {
        int as = tokens.is(at + 2, "(") ? tokens.closer(at + 2) + 1 : at + 2;
        requireSafe(tokens, as + 1, sources);
      }
      case INSERT_HISTORY -> requirePlainHistory(tokens, tokens.endOfName(at + 3), sources);
      case OBSERVE -> requirePlainKey(tokens.name(tokens.endOfName(at + 1)));
      case GRAPH_KEYS -> {
        // Only a deterministic column can be a key.
        if (columns.values().stream()
            .anyMatch(column -> column.mode() == EncryptedColumn.Mode.DETERMINISTIC)) {
          throw refused(
              "ENTANGLE and TRAVERSE could send a key as plaintext; use INSERT or GRAPH_TABLE");
        }
      }
      case CALL -> {
        if (!tokens.is(tokens.endOfName(at + 1) + 2, ")", "")) {
          throw refused("CALL cannot have arguments, which would be sent as plaintext");
        }
      }
      case COPY -> throw refused("COPY is not supported; use a batch of INSERT");
      case UNKNOWN ->
          throw refused(
              "the driver cannot check a statement that begins with '"
                  + (tokens.text(at) + (tokens.isName(at + 1) ? " " + tokens.text(at + 1) : ""))
                  + "' for plaintext");
    }
  }

  /** The first token of the statement after the options of EXPLAIN. */
  private static int explained(StatementTokens tokens, int options) {
    int at = options;
    if (tokens.is(at, "plan")) {
      while (!tokens.is(at, "for", "")) {
        at++;
      }
      return at + 1;
    }
    while (tokens.is(at, "analyze", "analyse", "verbose")) {
      at++;
    }
    return tokens.is(at, "(") && !tokens.is(at + 1, "select", "with", "values", "table", "(")
        ? tokens.closer(at) + 1
        : at;
  }

  /** A table with an encrypted column takes only whole stored rows, which hold ciphertext. */
  private void requirePlainHistory(StatementTokens tokens, int table, RowSources sources)
      throws SQLException {
    int query = table + 1;
    boolean wholeRows =
        tokens.is(query, "table")
            || (tokens.is(query, "select")
                && tokens.is(query + 1, "*")
                && tokens.is(query + 2, "from"));
    boolean copies =
        wholeRows
            && !sources.hasComputedRows()
            && !tokens.has("union", "intersect", "except", "minus");
    if (!copies && !encryptedIn(Set.of(tokens.name(table))).isEmpty()) {
      throw refused(
          "INSERT HISTORY would send the values of "
              + tokens.name(table)
              + " as plaintext; insert them into another table, and use SELECT * FROM that table");
    }
  }

  /** The bounds of a partition are values of its table's partition key. */
  private void requirePlainPartitionKeys(Set<String> tables) throws SQLException {
    for (Column column : encryptedIn(tables)) {
      String table =
          EncryptingConnection.quoted(column.schema())
              + "."
              + EncryptingConnection.quoted(column.table());
      try (Statement show = plain.createStatement();
          ResultSet rows = show.executeQuery("SHOW CREATE TABLE " + table)) {
        while (rows.next()) {
          StatementTokens definition = new StatementTokens(rows.getString(1));
          if (IntStream.range(0, definition.size())
              .anyMatch(at ->
                  definition.isIn(at, "partition") && columns.containsKey(definition.name(at)))) {
            throw refused("the bounds of a partition of " + column.table() + " are plaintext");
          }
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
