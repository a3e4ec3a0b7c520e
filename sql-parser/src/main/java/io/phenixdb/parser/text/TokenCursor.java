package io.phenixdb.parser.text;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.text.SqlTokens.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the significant tokens of a text, for recursive-descent parsers. It reads no
 * further than it is asked to. Confined to one thread.
 */
public final class TokenCursor {

  private static final Set<String> DOUBLE_SIGNS = Set.of(":=", "=>", "::", "<<", ">>", "..");

  /**
   * A token.
   *
   * @param value a name or string without its quotes, any other token as it is written
   */
  private record Token(Kind kind, String value, int start, int end) {

    boolean is(String wanted) {
      return kind != Kind.NAME && kind != Kind.STRING && value.equalsIgnoreCase(wanted);
    }
  }

  private final String source;
  private final SqlTokens lexer;
  private final List<Token> tokens = new ArrayList<>();
  private final TextPositions positions;
  private int at;

  /** A cursor before the first token of a text. */
  public TokenCursor(String source) {
    this.source = source;
    this.lexer = new SqlTokens(source);
    this.positions = new TextPositions(source);
  }

  private @Nullable Token token(int index) {
    while (tokens.size() <= index && lexer.nextSignificant()) {
      tokens.add(read());
    }
    return index < tokens.size() ? tokens.get(index) : null;
  }

  private Token read() {
    int start = lexer.start();
    Kind kind = lexer.kind();
    if (kind == Kind.NAME) {
      return new Token(kind, lexer.identifier(), start, lexer.end());
    }
    String string = kind == Kind.STRING ? stringValue() : null;
    if (string != null) {
      return new Token(kind, string, start, lexer.end());
    }
    if (kind == Kind.SIGN
        && start + 2 <= source.length()
        && DOUBLE_SIGNS.contains(source.substring(start, start + 2))) {
      boolean unused = lexer.next();
    }
    // A string with a prefix or without its end is left to the grammar.
    return new Token(
        kind == Kind.STRING ? Kind.SIGN : kind,
        source.substring(start, lexer.end()),
        start,
        lexer.end());
  }

  private @Nullable String stringValue() {
    return source.charAt(lexer.start()) == '\'' && lexer.unclosed().isEmpty()
        ? source.substring(lexer.start() + 1, lexer.end() - 1).replace("''", "'")
        : lexer.dollarQuoted();
  }

  private boolean sees(Kind kind) {
    Token next = token(at);
    return next != null && next.kind() == kind;
  }

  /** Whether nothing is left. */
  public boolean atEnd() {
    return token(at) == null;
  }

  /** Whether some words or signs come next. */
  public boolean sees(String... words) {
    for (int i = 0; i < words.length; i++) {
      Token token = token(at + i);
      if (token == null || !token.is(words[i])) {
        return false;
      }
    }
    return true;
  }

  /** Passes words or signs if they come next. */
  public boolean take(String... words) {
    boolean seen = sees(words);
    at += seen ? words.length : 0;
    return seen;
  }

  /**
   * Passes the first of some phrases that comes next.
   *
   * @param phrases each of words or signs separated by one blank
   * @return that phrase, or null
   */
  public @Nullable String takeAny(String... phrases) {
    for (String phrase : phrases) {
      if (take(phrase.split(" ", -1))) {
        return phrase;
      }
    }
    return null;
  }

  /** Passes words or signs that may be left out. */
  public void skip(String... words) {
    at += sees(words) ? words.length : 0;
  }

  /** Passes everything up to some words, and them; false, without moving, if they never come. */
  public boolean skipPast(String... words) {
    int from = at;
    for (; !atEnd(); at++) {
      if (take(words)) {
        return true;
      }
    }
    at = from;
    return false;
  }

  /** Passes words or signs, or refuses the statement. */
  public void expect(String... words) {
    for (String word : words) {
      if (!take(word)) {
        throw unexpected(word);
      }
    }
  }

  /** Whether a word is the last that was passed. */
  public boolean follows(String word) {
    return at > 0 && tokens.get(at - 1).is(word);
  }

  /** Whether a word or a name in quotes comes next. */
  public boolean seesAnyName() {
    return sees(Kind.WORD) || sees(Kind.NAME);
  }

  /** Whether a certain name comes next, in quotes or not. */
  public boolean seesName(String name) {
    return sees(name) || (seesAnyName() && tokens.get(at).value().equals(name));
  }

  /** Whether an unsigned integer of up to 18 digits comes next. */
  public boolean seesInteger() {
    return sees(Kind.NUMBER)
        && tokens.get(at).value().length() <= 18
        && tokens.get(at).value().chars().allMatch(Character::isDigit);
  }

  /** The next token as an unsigned integer. */
  public long integer() {
    if (!seesInteger()) {
      throw unexpected("a number");
    }
    return Long.parseLong(tokens.get(at++).value());
  }

  /** The next token as a number of up to four digits. */
  public int smallNumber() {
    if (seesInteger() && tokens.get(at).value().length() > 4) {
      throw unexpected("a number of up to four digits");
    }
    return (int) integer();
  }

  /** Whether one of some words in lower case is still to come. */
  public boolean holdsAny(Set<String> words) {
    for (int i = at; token(i) instanceof Token token; i++) {
      if (token.kind() == Kind.WORD && words.contains(token.value().toLowerCase(Locale.ROOT))) {
        return true;
      }
    }
    return false;
  }

  /** The syntax error for the next token. */
  public ParseError unexpected(String wanted) {
    Token next = token(at);
    String found = next == null ? "the end" : next.value();
    return ParseError.syntax(
        place(), "\"" + found + "\" does not fit here: expected " + wanted, null);
  }

  /** The next word, in lower case. */
  public String word() {
    if (!sees(Kind.WORD)) {
      throw unexpected("a word");
    }
    return tokens.get(at++).value().toLowerCase(Locale.ROOT);
  }

  /** The next name, folded to lower case unless it is in quotes. */
  public String name() {
    return sees(Kind.NAME) ? tokens.get(at++).value() : word();
  }

  /** The next name, or a parameter such as {@code $1}. */
  public String variable() {
    return sees(Kind.PARAMETER) ? tokens.get(at++).value() : name();
  }

  /** Whether a name or a parameter comes next. */
  public boolean seesVariable() {
    return seesAnyName() || sees(Kind.PARAMETER);
  }

  /** A name with the schema before it, if there is one. */
  public List<String> qualifiedName() {
    List<String> names = new ArrayList<>(List.of(name()));
    while (take(".")) {
      names.add(name());
    }
    return List.copyOf(names);
  }

  /** Passes a qualified name and returns it as it is written; empty if none comes next. */
  public String writtenName() {
    int first = at;
    while (seesAnyName()) {
      at++;
      if (!take(".")) {
        break;
      }
    }
    return since(first);
  }

  /** The next string in single or dollar quotes, or null. */
  public @Nullable String text() {
    return sees(Kind.STRING) ? tokens.get(at++).value() : null;
  }

  /**
   * The source up to a word or sign outside of parentheses, CASE and BEGIN ATOMIC, or to the end.
   *
   * @param stops in lower case
   */
  public String until(String... stops) {
    Set<String> wanted = Set.of(stops);
    int first = at;
    int depth = 0;
    boolean inBody = false;
    while (token(at) instanceof Token token) {
      boolean quoted = token.kind() == Kind.NAME || token.kind() == Kind.STRING;
      boolean member = token.kind() == Kind.WORD && follows(".");
      String value = quoted || member ? "" : token.value().toLowerCase(Locale.ROOT);
      if (wanted.contains(value) && (depth <= 0 || (value.equals(";") && !inBody))) {
        break;
      }
      if (value.equals("atomic") && at > first && follows("BEGIN")) {
        inBody = true;
        depth++;
      }
      boolean field = follows("AS");
      depth +=
          switch (field && token.kind() == Kind.WORD && !value.equals("case") ? "" : value) {
            case "(", "[", "case" -> 1;
            case ")", "]", "end" -> -1;
            default -> 0;
          };
      at++;
    }
    return since(first);
  }

  /** Passes a pair of parentheses and returns the source between them; null if none opens next. */
  public @Nullable String parenthesized() {
    if (!take("(")) {
      return null;
    }
    String inside = until(")");
    skip(")");
    return inside;
  }

  /** The source of the tokens passed since a mark. */
  public String since(int mark) {
    return mark == at ? "" : source.substring(tokens.get(mark).start(), tokens.get(at - 1).end());
  }

  /** The position where the cursor stands, for {@link #reset} and {@link #since}. */
  public int mark() {
    return at;
  }

  /** Goes back to a mark. */
  public void reset(int mark) {
    at = mark;
  }

  /** The offset of the next token; the length of the text at its end. */
  public int offset() {
    Token next = token(at);
    return next == null ? source.length() : next.start();
  }

  /** The place of the next token. */
  public SqlParserPos place() {
    return positions.of(offset());
  }

  /** The line of the next token, from 1. */
  public int line() {
    return place().getLineNum();
  }
}
