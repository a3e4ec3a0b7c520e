package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.MigrationException;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.model.Table;
import io.phenixdb.migration.source.ForeignSql;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A statement that the binary log has as text, and the migrated tables that it names. */
final class LoggedStatement {
  private final List<ForeignSql.Token> tokens;
  private final List<Table> named = new ArrayList<>();

  /** Reads a statement of a session whose default database was {@code current}. */
  LoggedStatement(String sql, String current, String database, Map<String, Table> tables) {
    List<ForeignSql.Token> all =
        new ForeignSql(ForeignSql.Dialect.MYSQL, "")
            .tokens(sql).stream().filter(token -> token.kind() != ForeignSql.Kind.SPACE).toList();
    // MariaDB logs SET STATEMENT ... FOR in front of the statement.
    int start = 0;
    if (!all.isEmpty() && all.getFirst().is("SET")) {
      start =
          IntStream.range(0, all.size()).filter(i -> all.get(i).is("FOR")).findFirst().orElse(-1)
              + 1;
    }
    this.tokens = all.subList(start, all.size());
    for (int i = 1; i < tokens.size(); i++) {
      boolean qualified = i > 1 && tokens.get(i - 1).is(".");
      boolean qualifies = i + 1 < tokens.size() && tokens.get(i + 1).is(".");
      Table table = tables.get(tokens.get(i).text());
      if (table != null
          && !qualifies
          && isTablePlace(qualified ? i - 2 : i)
          && database.equals(qualified ? tokens.get(i - 2).text() : current)) {
        named.add(table);
      }
    }
  }

  /** Whether the token before a name makes it that of a table which the statement changes. */
  private boolean isTablePlace(int index) {
    if (index == 0) {
      return false;
    }
    ForeignSql.Token before = tokens.get(index - 1);
    boolean list = Set.of("DROP", "RENAME", "UPDATE", "DELETE").contains(verb());
    return Stream.of(
                "TABLE",
                "TABLES",
                "TRUNCATE",
                "EXISTS",
                "INTO",
                "INSERT",
                "REPLACE",
                "UPDATE",
                "IGNORE",
                "TO")
            .anyMatch(before::is)
        || (list && Stream.of(",", "FROM", "JOIN").anyMatch(before::is));
  }

  /** The first word, in upper case. */
  String verb() {
    return tokens.isEmpty() ? "" : tokens.getFirst().text().toUpperCase(Locale.ROOT);
  }

  boolean has(String keyword) {
    return tokens.stream().anyMatch(token -> token.is(keyword));
  }

  private boolean has(String first, String second) {
    return IntStream.range(1, tokens.size())
        .anyMatch(i -> tokens.get(i - 1).is(first) && tokens.get(i).is(second));
  }

  List<Table> tables() {
    return named;
  }

  /** Fails for a statement that removes or replaces rows without logging them. */
  void requireRowsKept() {
    boolean replaces =
        switch (verb()) {
          case "DROP", "RENAME" -> has(verb(), "TABLE") || has(verb(), "TABLES");
          case "CREATE" -> has("REPLACE", "TABLE");
          case "ALTER" ->
              has("ALTER", "IGNORE")
                  || has("TABLESPACE")
                  || has("RENAME", "TO")
                  || Stream.of("DROP", "TRUNCATE", "EXCHANGE", "CONVERT")
                      .anyMatch(word -> has(word, "PARTITION"));
          default -> false;
        };
    if (replaces && !named.isEmpty()) {
      throw MigrationException.altered(
          named.getFirst().source(),
          Table.abbreviate(SqlText.join(tokens, ForeignSql.Token::text, " ")));
    }
  }
}
