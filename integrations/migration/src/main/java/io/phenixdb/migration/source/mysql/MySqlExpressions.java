package io.phenixdb.migration.source.mysql;

import io.phenixdb.migration.model.SqlConnection;
import io.phenixdb.migration.model.SqlText;
import io.phenixdb.migration.source.ForeignSql;
import io.phenixdb.migration.source.JdbcReader;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Translates the expressions of generated columns, checks and defaults. */
record MySqlExpressions(SqlConnection connection, ForeignSql foreign, boolean mariaDb) {
  private static final String LOST_CHARACTER = "????";

  /** The target's SQL for an expression of a table, as {@code information_schema} shows it. */
  String translate(String table, String shown) throws SQLException {
    return translate(foreign.tokens(mariaDb ? withLostCharacters(table, shown) : unescaped(shown)));
  }

  /** MySQL 8 escapes the text once more, and shows its bytes as Latin-1. */
  private static String unescaped(String shown) {
    String text =
        shown.startsWith("\\'", shown.indexOf('\'') - 1)
            ? shown.replaceAll("\\\\(['\\\\])", "$1")
            : shown;
    try {
      return text.chars().allMatch(c -> c <= 0xFF)
          ? JdbcReader.decode(text.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
          : text;
    } catch (IllegalArgumentException _) {
      return text;
    }
  }

  /** MariaDB shows characters beyond utf8mb3 only in the table's statement. */
  private String withLostCharacters(String table, String shown) throws SQLException {
    if (!shown.contains(LOST_CHARACTER)) {
      return shown;
    }
    String pattern =
        SqlText.join(
            List.of(shown.split(Pattern.quote(LOST_CHARACTER), -1)),
            Pattern::quote,
            "[^\\x{0}-\\x{FFFF}]");
    List<String> found =
        Pattern.compile(pattern)
            .matcher(connection.row("SHOW CREATE TABLE " + MySqlSource.quote(table)).text(1))
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList();
    return found.size() == 1 ? found.getFirst() : shown;
  }

  /** In MySQL, a quotient of integers has a fraction, and CONCAT of a NULL is NULL. */
  private String translate(List<ForeignSql.Token> tokens) {
    List<ForeignSql.Token> result = new ArrayList<>();
    for (int i = 0; i < tokens.size(); i++) {
      ForeignSql.Token token = tokens.get(i);
      if (token.is("concat") && i + 1 < tokens.size() && tokens.get(i + 1).is("(")) {
        List<String> arguments = new ArrayList<>();
        i = readArguments(tokens, i + 2, arguments);
        result.add(
            verbatim(
                "CASE WHEN %s THEN concat(%s) END"
                    .formatted(
                        SqlText.join(arguments, each -> "(" + each + ") IS NOT NULL", " AND "),
                        String.join(", ", arguments))));
      } else {
        result.add(token.is("/") ? verbatim("* CAST(1 AS numeric) /") : token);
      }
    }
    return foreign.translate(result);
  }

  /** Returns the position of the closing parenthesis. */
  private int readArguments(List<ForeignSql.Token> tokens, int first, List<String> arguments) {
    for (int i = first, start = first, depth = 0; i < tokens.size(); i++) {
      depth += tokens.get(i).is("(") ? 1 : tokens.get(i).is(")") ? -1 : 0;
      if (depth < 0 || (depth == 0 && tokens.get(i).is(","))) {
        arguments.add(translate(tokens.subList(start, i)));
        start = i + 1;
      }
      if (depth < 0) {
        return i;
      }
    }
    return tokens.size();
  }

  private static ForeignSql.Token verbatim(String sql) {
    return new ForeignSql.Token(ForeignSql.Kind.SYMBOL, sql);
  }
}
