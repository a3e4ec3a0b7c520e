package io.phenixdb.parser.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts any text into tokens of SQL, without ever failing: a string or comment that is not closed
 * goes to the end. Confined to one thread.
 */
public final class SqlTokens {
  /** What a token is. */
  enum Kind {
    SPACE,
    COMMENT,
    /** In any quotes, with its prefix such as {@code E} or {@code U&}. */
    STRING,
    WORD,
    /** A name in double quotes. */
    NAME,
    SIGN
  }

  private static final Pattern OPENING =
      Pattern.compile("(?i)(?:[enxb]|u&|_\\w{1,20})?'|\\$(?:[\\p{L}_][\\p{L}\\p{N}_]*+)?\\$");

  private final String sql;
  private final Matcher opening;
  private int start;
  private int end;
  private Kind kind = Kind.SPACE;

  SqlTokens(String sql) {
    this.sql = sql;
    this.opening = OPENING.matcher(sql);
  }

  /** Whether the first token of a text, but for blanks and comments, is a word. */
  public static boolean beginsWith(String sql, String word) {
    SqlTokens tokens = new SqlTokens(sql);
    while (tokens.next()) {
      if (tokens.kind != Kind.SPACE && tokens.kind != Kind.COMMENT) {
        return tokens.text().equalsIgnoreCase(word);
      }
    }
    return false;
  }

  Kind kind() {
    return kind;
  }

  String text() {
    return sql.substring(start, end);
  }

  /** Goes to the next token; false at the end of the text. */
  boolean next() {
    start = end;
    if (start == sql.length()) {
      return false;
    }
    kind = read(sql.charAt(end++));
    return true;
  }

  private Kind read(char first) {
    if (Character.isWhitespace(first)) {
      return Kind.SPACE;
    }
    if (sql.startsWith("--", start)) {
      passTo("\n");
      return Kind.COMMENT;
    }
    if (sql.startsWith("/*", start)) {
      passComment();
      return Kind.COMMENT;
    }
    if (opening.region(start, sql.length()).lookingAt()) {
      end = opening.end();
      if (first == '$') {
        passTo(opening.group());
      } else {
        passQuoted('\'', first == 'e' || first == 'E');
      }
      return Kind.STRING;
    }
    if (first == '"') {
      passQuoted('"', false);
      return Kind.NAME;
    }
    if (!isInWord(first)) {
      return Kind.SIGN;
    }
    while (end < sql.length() && isInWord(sql.charAt(end))) {
      end++;
    }
    return Kind.WORD;
  }

  private static boolean isInWord(char c) {
    return Character.isLetterOrDigit(c) || c == '_';
  }

  private void passTo(String closing) {
    int found = sql.indexOf(closing, end);
    end = found < 0 ? sql.length() : found + closing.length();
  }

  private void passComment() {
    end++;
    int depth = 1;
    while (depth > 0 && end < sql.length()) {
      int change = sql.startsWith("/*", end) ? 1 : sql.startsWith("*/", end) ? -1 : 0;
      depth += change;
      end += change == 0 ? 1 : 2;
    }
  }

  private void passQuoted(char quote, boolean escapes) {
    while (end < sql.length()) {
      char c = sql.charAt(end++);
      boolean more = end < sql.length();
      if (more && ((escapes && c == '\\') || (c == quote && sql.charAt(end) == quote))) {
        end++;
      } else if (c == quote) {
        return;
      }
    }
  }
}
