package io.phenixdb.parser;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.SqlTokens;
import io.phenixdb.parser.text.TextPositions;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Set;

/**
 * Removes the braces from JDBC's escapes whose content is plain SQL: {@code {oj a LEFT JOIN b ON
 * ...}}, {@code {escape '\'}}, {@code {limit 10}}, and functions such as {@code {fn POSITION('a' IN
 * b)}}. The grammar reads the other functions, {@code {d '...'}}, {@code {t '...'}} and {@code {ts
 * '...'}}. Removed characters become blanks, so that errors name the right place.
 */
final class JdbcEscapes {

  /** Functions without parentheses in SQL, and with them in an escape. */
  private static final Set<String> NILADIC =
      Set.of("current_date", "current_time", "current_timestamp");

  /** Functions that are written in the same way without braces. */
  private static final Set<String> PLAIN =
      Set.of(
          "char_length",
          "character_length",
          "octet_length",
          "position",
          "extract",
          "timestampadd",
          "timestampdiff");

  private static final String UNIT_PREFIX = "sql_tsi_";

  private final String sql;
  private final StringBuilder out;
  private final SqlTokens token;

  /** For each open brace, whether it is removed. */
  private final Deque<Boolean> braces = new ArrayDeque<>();

  private int openEscapes;

  private JdbcEscapes(String sql) {
    this.sql = sql;
    this.out = new StringBuilder(sql);
    this.token = new SqlTokens(sql);
  }

  /** The text without those braces. */
  static String resolved(String sql) {
    return sql.indexOf('{') < 0 ? sql : new JdbcEscapes(sql).run();
  }

  private String run() {
    while (token.nextSignificant()) {
      if (token.is('{')) {
        braces.push(opensEscape());
        openEscapes += braces.getFirst() ? 1 : 0;
      } else if (token.is('}') && !braces.isEmpty() && braces.pop()) {
        openEscapes--;
        blank(token.start(), token.end());
      } else if (openEscapes > 0 && token.kind() == SqlTokens.Kind.WORD) {
        simplifyWord(token.identifier());
      }
    }
    return openEscapes > 0 ? sql : out.toString(); // the grammar reports the open brace
  }

  private boolean opensEscape() {
    SqlTokens ahead = token.copy();
    boolean unused = ahead.nextSignificant();
    boolean result = ahead.is('?') && ahead.nextSignificant() && ahead.is('=');
    if ((!result || ahead.nextSignificant()) && ahead.is("call")) {
      throw ParseError.unsupported(
          new TextPositions(sql).of(token.start()),
          sql.substring(token.start(), ahead.end()).toLowerCase(Locale.ROOT)
              + " ...} is not supported",
          "a function is called by SELECT f(...)");
    }
    int end = ahead.end();
    if (ahead.is("escape") || ahead.is("limit")) {
      end = token.end();
    } else if (!ahead.is("oj") && !(ahead.is("fn") && isPlainFunctionNext(ahead))) {
      return false;
    }
    blank(token.start(), end);
    return true;
  }

  private static boolean isPlainFunctionNext(SqlTokens ahead) {
    return ahead.nextSignificant()
        && ahead.kind() == SqlTokens.Kind.WORD
        && (PLAIN.contains(ahead.identifier()) || NILADIC.contains(ahead.identifier()));
  }

  private void simplifyWord(String word) {
    if (word.startsWith(UNIT_PREFIX) && !word.startsWith(UNIT_PREFIX + "frac")) {
      blank(token.start(), token.start() + UNIT_PREFIX.length());
    } else if (NILADIC.contains(word)) {
      SqlTokens ahead = token.copy();
      if (ahead.nextSignificant() && ahead.is('(') && ahead.nextSignificant() && ahead.is(')')) {
        blank(token.end(), ahead.end());
      }
    }
  }

  private void blank(int start, int end) {
    for (int i = start; i < end; i++) {
      out.setCharAt(i, out.charAt(i) == '\n' ? '\n' : ' ');
    }
  }
}
