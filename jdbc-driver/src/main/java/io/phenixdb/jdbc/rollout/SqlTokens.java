package io.phenixdb.jdbc.rollout;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The tokens of a statement in the old database's dialect, without its comments.
 *
 * @param tokens words in upper case, single symbols, quoted names with their quotes, strings with
 *     single quotes, and {@code ?} for each number
 * @param redacted the beginning of the text with {@code ?} in place of each literal
 */
public record SqlTokens(List<String> tokens, String redacted) {
  private static final int MAX_REDACTED_LENGTH = 1_000;

  /** Splits any text; an unterminated string or comment extends to its end. */
  static SqlTokens of(String sql, boolean mySql) {
    List<String> tokens = new ArrayList<>();
    StringBuilder redacted = new StringBuilder();
    boolean space = false;
    for (int at = 0, end; at < sql.length(); at = end) {
      end = endOfSpace(sql, at, mySql);
      if (end > at) {
        space = !tokens.isEmpty();
        continue;
      }
      char first = sql.charAt(at);
      boolean escapes = mySql || (!space && at > 0 && "eE".indexOf(sql.charAt(at - 1)) >= 0);
      end = endOfToken(sql, at, escapes);
      String text = sql.substring(at, end);
      boolean string = first == '\'' || (first == '"' && mySql) || (first == '$' && end > at + 1);
      boolean number = Character.isDigit(first);
      tokens.add(string ? "'" + text : number ? "?" : text.toUpperCase(Locale.ROOT));
      if (redacted.length() < MAX_REDACTED_LENGTH) {
        redacted.append(space ? " " : "").append(string || number ? "?" : text);
      }
      space = false;
    }
    redacted.setLength(Math.min(redacted.length(), MAX_REDACTED_LENGTH));
    return new SqlTokens(tokens, redacted.toString());
  }

  /** The start and end offsets of each token of a text in PostgreSQL's dialect. */
  public static List<int[]> spans(String sql) {
    List<int[]> spans = new ArrayList<>();
    for (int at = 0, end; at < sql.length(); at = end) {
      end = endOfSpace(sql, at, false);
      if (end == at) {
        int[] last = spans.isEmpty() ? new int[2] : spans.get(spans.size() - 1);
        end = endOfToken(sql, at, sql.substring(last[0], at).equalsIgnoreCase("e"));
        spans.add(new int[] {at, end});
      }
    }
    return spans;
  }

  private static int endOfSpace(String sql, int at, boolean mySql) {
    boolean dashes =
        sql.startsWith("--", at) && (!mySql || at + 2 == sql.length() || sql.charAt(at + 2) <= ' ');
    if (dashes || (mySql && sql.charAt(at) == '#')) {
      int end = at;
      while (end < sql.length() && sql.charAt(end) != '\n' && (mySql || sql.charAt(end) != '\r')) {
        end++;
      }
      return end;
    }
    // MySQL executes the content of a comment that begins with an exclamation mark.
    if (sql.startsWith("/*", at)
        && !(mySql && (sql.startsWith("/*!", at) || sql.startsWith("/*M!", at)))) {
      return mySql ? after(sql, "*/", at + 2) : endOfNestedComment(sql, at);
    }
    return Character.isWhitespace(sql.charAt(at)) ? at + 1 : at;
  }

  private static int endOfNestedComment(String sql, int from) {
    int depth = 1;
    int at = from + 2;
    while (depth > 0 && at < sql.length()) {
      int change = sql.startsWith("/*", at) ? 1 : sql.startsWith("*/", at) ? -1 : 0;
      depth += change;
      at += change == 0 ? 1 : 2;
    }
    return depth == 0 ? at : after(sql, "*/", from + 2);
  }

  private static int endOfToken(String sql, int at, boolean escapes) {
    char first = sql.charAt(at);
    if (first == '\'' || first == '"' || first == '`') {
      return endOfQuotes(sql, at, escapes && first != '`');
    }
    if (first == '$') {
      int tagEnd = endOfWord(sql, at + 1, "_");
      return sql.startsWith("$", tagEnd)
          ? after(sql, sql.substring(at, tagEnd + 1), tagEnd + 1)
          : at + 1;
    }
    boolean word = Character.isLetterOrDigit(first) || first == '_';
    return word ? endOfWord(sql, at, Character.isDigit(first) ? "._" : "_$") : at + 1;
  }

  private static int endOfWord(String sql, int from, String symbols) {
    int at = from;
    while (at < sql.length()
        && (Character.isLetterOrDigit(sql.charAt(at))
            || sql.charAt(at) > Byte.MAX_VALUE
            || symbols.indexOf(sql.charAt(at)) >= 0)) {
      at++;
    }
    return at;
  }

  private static int endOfQuotes(String sql, int from, boolean escapes) {
    char quote = sql.charAt(from);
    int at = from + 1;
    while (at < sql.length()) {
      char c = sql.charAt(at);
      boolean doubled = c == quote && at + 1 < sql.length() && sql.charAt(at + 1) == quote;
      if (c == quote && !doubled) {
        return at + 1;
      }
      at += doubled || (escapes && c == '\\') ? 2 : 1;
    }
    return sql.length();
  }

  private static int after(String sql, String terminator, int from) {
    int found = sql.indexOf(terminator, from);
    return found < 0 ? sql.length() : found + terminator.length();
  }
}
