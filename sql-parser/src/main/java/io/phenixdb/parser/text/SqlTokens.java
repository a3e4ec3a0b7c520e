package io.phenixdb.parser.text;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The lexer for all code that reads SQL text outside the grammar: script splitting, masking, and
 * the statements that {@link TokenCursor} parses. It follows PostgreSQL's lexical rules.
 *
 * <p>The tokens cover the whole text. It never fails: a string, name or comment that is not closed
 * extends to the end. O(length). Confined to one thread.
 */
public final class SqlTokens {

  /** What a token is. */
  public enum Kind {
    SPACE,
    COMMENT,
    /** In single or dollar quotes, with its prefix such as {@code E} or {@code U&}. */
    STRING,
    WORD,
    /** A name in double quotes. */
    NAME,
    NUMBER,
    /** {@code $1} and so on. */
    PARAMETER,
    /** Any other single character. */
    SIGN
  }

  private final String sql;
  private int start;
  private int end;
  private Kind kind = Kind.SPACE;
  private String unclosed = "";

  /** A lexer that stands before the first token of a text. */
  public SqlTokens(String sql) {
    this.sql = sql;
  }

  /** A lexer that stands at the same token and moves on its own, for looking ahead. */
  public SqlTokens copy() {
    SqlTokens copy = new SqlTokens(sql);
    copy.start = start;
    copy.end = end;
    copy.kind = kind;
    copy.unclosed = unclosed;
    return copy;
  }

  public Kind kind() {
    return kind;
  }

  /** The offset of the token's first character. */
  public int start() {
    return start;
  }

  /** The offset behind the token's last character. */
  public int end() {
    return end;
  }

  /** The token as it is written. */
  public String text() {
    return sql.substring(start, end);
  }

  /** Whether the token is white space or a comment. */
  public boolean isBlank() {
    return kind == Kind.SPACE || kind == Kind.COMMENT;
  }

  /** Whether the token is a certain word, in any case and without quotes. */
  public boolean is(String word) {
    return kind == Kind.WORD
        && end - start == word.length()
        && sql.regionMatches(true, start, word, 0, word.length());
  }

  /** Whether the token is a certain sign. */
  public boolean is(char sign) {
    return kind == Kind.SIGN && sql.charAt(start) == sign;
  }

  /**
   * Empty unless the text ends inside the token. Then it is the opening quote, or one comment
   * opener for each open comment; a reader of lines puts it before the next line to continue.
   */
  public String unclosed() {
    return unclosed;
  }

  /** The identifier of a word or quoted name: a word is folded to lower case. */
  public String identifier() {
    return kind == Kind.NAME
        ? sql.substring(start + 1, unclosed.isEmpty() ? end - 1 : end).replace("\"\"", "\"")
        : text().toLowerCase(Locale.ROOT);
  }

  /** What stands between the quotes of a closed string in dollar quotes; null for other tokens. */
  public @Nullable String dollarQuoted() {
    if (kind != Kind.STRING || sql.charAt(start) != '$' || !unclosed.isEmpty()) {
      return null;
    }
    int tagLength = sql.indexOf('$', start + 1) + 1 - start;
    return sql.substring(start + tagLength, end - tagLength);
  }

  /** Moves to the next token that is not blank; false at the end of the text. */
  public boolean nextSignificant() {
    while (next()) {
      if (!isBlank()) {
        return true;
      }
    }
    return false;
  }

  /** Moves to the next token; false at the end of the text. */
  public boolean next() {
    start = end;
    unclosed = "";
    boolean more = start < sql.length();
    kind = more ? read(sql.charAt(end++)) : Kind.SPACE;
    return more;
  }

  private char peek(int ahead) {
    return end + ahead < sql.length() ? sql.charAt(end + ahead) : '\0';
  }

  private Kind read(char first) {
    if (isDigit(first)) {
      return number();
    }
    if (Character.isLetter(first) || first == '_') {
      return word(first);
    }
    if (Character.isWhitespace(first)) {
      while (Character.isWhitespace(peek(0))) {
        end++;
      }
      return Kind.SPACE;
    }
    return switch (first) {
      case '\'' -> quoted(Kind.STRING, "'");
      case '"' -> quoted(Kind.NAME, "\"");
      case '$' -> dollar();
      case '-' -> peek(0) == '-' ? lineComment() : Kind.SIGN;
      case '/' -> peek(0) == '*' ? blockComment() : Kind.SIGN;
      default -> Kind.SIGN;
    };
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isInTag(char c) {
    return Character.isLetterOrDigit(c) || c == '_';
  }

  private void passDigits() {
    while (isDigit(peek(0))) {
      end++;
    }
  }

  private Kind number() {
    passDigits();
    if (peek(0) == '.' && peek(1) != '.') {
      end++;
      passDigits();
    }
    int sign = peek(1) == '+' || peek(1) == '-' ? 1 : 0;
    if ((peek(0) == 'e' || peek(0) == 'E') && isDigit(peek(1 + sign))) {
      end += 1 + sign;
      passDigits();
    }
    return Kind.NUMBER;
  }

  private Kind word(char first) {
    if ((first == 'u' || first == 'U') && peek(0) == '&' && peek(1) == '\'') {
      end += 2;
      return quoted(Kind.STRING, "'");
    }
    while (isInTag(peek(0)) || peek(0) == '$') {
      end++;
    }
    boolean prefix = end - start == 1 ? "eEnNxXbB".indexOf(first) >= 0 : first == '_';
    if (!prefix || peek(0) != '\'') {
      return Kind.WORD;
    }
    end++;
    return quoted(Kind.STRING, first == 'e' || first == 'E' ? "E'" : "'");
  }

  private Kind quoted(Kind result, String opening) {
    char quote = opening.charAt(opening.length() - 1);
    boolean escapes = opening.length() > 1;
    while (end < sql.length()) {
      char c = sql.charAt(end++);
      if (end < sql.length() && (c == quote ? peek(0) == quote : escapes && c == '\\')) {
        end++;
      } else if (c == quote) {
        return result;
      }
    }
    unclosed = opening;
    return result;
  }

  private Kind dollar() {
    if (isDigit(peek(0))) {
      passDigits();
      return Kind.PARAMETER;
    }
    int length = 0;
    while (isInTag(peek(length)) || peek(length) > Byte.MAX_VALUE) {
      length++;
    }
    if (peek(length) != '$') {
      return Kind.SIGN;
    }
    String tag = sql.substring(start, end + length + 1);
    int closing = sql.indexOf(tag, start + tag.length());
    end = closing < 0 ? sql.length() : closing + tag.length();
    unclosed = closing < 0 ? tag : "";
    return Kind.STRING;
  }

  private Kind lineComment() {
    while (end < sql.length() && peek(0) != '\n' && peek(0) != '\r') {
      end++;
    }
    return Kind.COMMENT;
  }

  private Kind blockComment() {
    end++;
    int depth = 1;
    while (depth > 0 && end < sql.length()) {
      int change = sql.startsWith("/*", end) ? 1 : sql.startsWith("*/", end) ? -1 : 0;
      depth += change;
      end += change == 0 ? 1 : 2;
    }
    unclosed = "/* ".repeat(depth);
    return Kind.COMMENT;
  }
}
