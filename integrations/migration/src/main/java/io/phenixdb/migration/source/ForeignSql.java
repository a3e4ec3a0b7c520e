package io.phenixdb.migration.source;

import io.phenixdb.migration.model.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits the SQL of MySQL, SQLite and H2 into tokens, and rewrites its names and strings for the
 * target. Functions and operators stay as they are. Immutable.
 */
public final class ForeignSql {
  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private static final Pattern EXECUTED_COMMENT = Pattern.compile("/\\*M?!\\d*");

  private final Dialect dialect;
  private final String defaultSchema;

  /** Where the lexical rules differ. */
  public enum Dialect {
    /** Backslashes escape characters in strings. */
    MYSQL,
    /** Square brackets quote names. */
    SQLITE,
    H2
  }

  /** The classes of tokens. */
  public enum Kind {
    WORD,
    NAME,
    STRING,
    SPACE,
    SYMBOL
  }

  /** A token. The text of a quoted name or a string is its content. */
  public record Token(Kind kind, String text) {
    /** Whether this is the keyword or symbol. */
    public boolean is(String word) {
      return (kind == Kind.WORD || kind == Kind.SYMBOL) && text.equalsIgnoreCase(word);
    }
  }

  /** A translator that removes one schema from qualified names. */
  public ForeignSql(Dialect dialect, String defaultSchema) {
    this.dialect = dialect;
    this.defaultSchema = defaultSchema;
  }

  /** The target's name: lower case if that lets queries write it without quotes. */
  public static String targetName(String name) {
    return PLAIN_NAME.matcher(name).matches() ? name.toLowerCase(Locale.ROOT) : name;
  }

  /** The tokens, with a space in place of each comment that the source does not execute. */
  public List<Token> tokens(String sql) {
    List<Token> tokens = new ArrayList<>();
    for (int at = 0; at < sql.length(); ) {
      at = scan(sql, at, tokens);
    }
    return tokens;
  }

  private int scan(String sql, int start, List<Token> tokens) {
    char first = sql.charAt(start);
    if (first == '\''
        || first == '"'
        || first == '`'
        || (first == '[' && dialect == Dialect.SQLITE)) {
      return quoted(sql, start, tokens);
    }
    int end = start + 1;
    if (startsComment(sql, start)) {
      String closing = first == '/' ? "*/" : "\n";
      int found = sql.indexOf(closing, start + (first == '#' ? 1 : 2));
      tokens.add(new Token(Kind.SPACE, " "));
      Matcher executed = EXECUTED_COMMENT.matcher(sql).region(start, sql.length());
      if (dialect == Dialect.MYSQL && executed.lookingAt()) {
        tokens.addAll(tokens(sql.substring(executed.end(), found < 0 ? sql.length() : found)));
        tokens.add(new Token(Kind.SPACE, " "));
      }
      return found < 0 ? sql.length() : found + closing.length();
    }
    while (isWordPart(first) && end < sql.length() && isWordPart(sql.charAt(end))) {
      end++;
    }
    Kind kind =
        isWordPart(first) ? Kind.WORD : Character.isWhitespace(first) ? Kind.SPACE : Kind.SYMBOL;
    tokens.add(new Token(kind, sql.substring(start, end)));
    return end;
  }

  private boolean startsComment(String sql, int at) {
    boolean mySql = dialect == Dialect.MYSQL;
    return sql.startsWith("/*", at)
        || (mySql && sql.charAt(at) == '#')
        || (sql.startsWith("--", at)
            && (!mySql || at + 2 == sql.length() || sql.charAt(at + 2) <= ' '));
  }

  private static boolean isWordPart(char character) {
    return character > Byte.MAX_VALUE
        || Character.isLetterOrDigit(character)
        || character == '_'
        || character == '$';
  }

  private int quoted(String sql, int start, List<Token> tokens) {
    char quote = sql.charAt(start) == '[' ? ']' : sql.charAt(start);
    StringBuilder text = new StringBuilder();
    int at = start + 1;
    while (at < sql.length()) {
      char character = sql.charAt(at++);
      if (character == '\\' && quote == '\'' && dialect == Dialect.MYSQL && at < sql.length()) {
        char escaped = sql.charAt(at++);
        int letter = "0bnrtZ".indexOf(escaped);
        text.append(escaped == '%' || escaped == '_' ? "\\" : "");
        text.append(letter < 0 ? escaped : "\0\b\n\r\t\u001A".charAt(letter));
      } else if (character != quote) {
        text.append(character);
      } else if (at < sql.length() && sql.charAt(at) == quote) {
        text.append(sql.charAt(at++));
      } else {
        break;
      }
    }
    tokens.add(new Token(quote == '\'' ? Kind.STRING : Kind.NAME, text.toString()));
    return at;
  }

  /** The name in lower case if the token at a place follows COLLATE, or else null. */
  public static @Nullable String collationAt(List<Token> tokens, int place) {
    int before = place - 1;
    while (before >= 0 && tokens.get(before).kind() == Kind.SPACE) {
      before--;
    }
    return before >= 0 && tokens.get(before).is("COLLATE") && tokens.get(place).kind() != Kind.SPACE
        ? tokens.get(place).text().toLowerCase(Locale.ROOT)
        : null;
  }

  public String translate(String sql) {
    return translate(tokens(sql));
  }

  /** The text for the target. */
  public String translate(List<Token> tokens) {
    StringBuilder sql = new StringBuilder();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      Token next = i + 1 < tokens.size() ? tokens.get(i + 1) : new Token(Kind.SPACE, "");
      boolean characterSet =
          token.kind() == Kind.WORD && token.text().startsWith("_") && next.kind() == Kind.STRING;
      if (token.kind() == Kind.NAME && token.text().equals(defaultSchema) && next.is(".")) {
        i++;
      } else if (dialect == Dialect.SQLITE && collationAt(tokens, i) instanceof String collation) {
        sql.append(collation.equals("binary") ? "\"C\"" : SqlText.identifier(collation));
      } else if (!characterSet) {
        sql.append(
            switch (token.kind()) {
              case NAME -> SqlText.identifier(targetName(token.text()));
              case STRING -> SqlText.literal(token.text());
              case WORD, SPACE, SYMBOL -> token.text();
            });
      }
    }
    return sql.toString();
  }
}
