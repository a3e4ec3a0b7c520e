package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;

/**
 * Reads {@code word & (other | start:*) & !third <-> fourth:A} by recursive descent. {@code !}
 * binds most tightly, then {@code <->}, {@code &} and {@code |}. Used for one text.
 */
final class TsQueryParser {
  private static final int MAX_NESTING = 100;
  private static final int MAX_DISTANCE_DIGITS = 9;

  private final String text;
  private final QueryLexemes lexemes;
  private int at;

  TsQueryParser(String text, QueryLexemes lexemes) {
    this.text = text;
    this.lexemes = lexemes;
  }

  TsQuery parse() {
    skipBlanks();
    if (at == text.length()) {
      return new TsQuery.Empty();
    }
    QueryFragment query = disjunction(0);
    if (at < text.length()) {
      throw syntax("there is no operator before \"" + text.substring(at) + "\"");
    }
    return query.query();
  }

  private QueryFragment disjunction(int depth) {
    QueryFragment query = conjunction(depth);
    while (take('|')) {
      query = query.or(conjunction(depth));
    }
    return query;
  }

  private QueryFragment conjunction(int depth) {
    QueryFragment query = sequence(depth);
    while (take('&')) {
      query = query.and(sequence(depth));
    }
    return query;
  }

  private QueryFragment sequence(int depth) {
    QueryFragment query = operand(depth);
    for (int end = afterDistance(); end > at; end = afterDistance()) {
      int distance = charAt(at + 1) == '-' ? 1 : Integer.parseInt(text, at + 1, end - 1, 10);
      at = end;
      skipBlanks();
      query = query.followedBy(operand(depth), TsQueries.requireDistance(distance));
    }
    return query;
  }

  /** The position behind {@code <->} or {@code <2>}, or the present one if neither follows. */
  private int afterDistance() {
    if (charAt(at) != '<') {
      return at;
    }
    int end = at + 1;
    while (end <= at + MAX_DISTANCE_DIGITS && charAt(end) >= '0' && charAt(end) <= '9') {
      end++;
    }
    return text.startsWith("<->", at) ? at + 3 : end > at + 1 && charAt(end) == '>' ? end + 1 : at;
  }

  private QueryFragment operand(int depth) {
    if (depth > MAX_NESTING) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a text query can have at most " + MAX_NESTING + " parentheses within each other");
    }
    if (take('!')) {
      return operand(depth + 1).negated();
    }
    if (!take('(')) {
      return word();
    }
    QueryFragment group = disjunction(depth + 1);
    if (!take(')')) {
      throw syntax("a parenthesis is not closed");
    }
    return group;
  }

  private QueryFragment word() {
    boolean quoted = charAt(at) == '\'';
    int end = quoted ? Lexemes.afterQuoted(text, at) : afterPlainWord();
    int quote = quoted ? 1 : 0;
    if (end <= at + 2 * quote) {
      throw syntax(
          at == text.length()
              ? "it ends where a word is expected"
              : "there is no word before \"" + text.substring(at) + "\"");
    }
    String piece = Lexemes.unescaped(text.substring(at + quote, end - quote), quoted);
    at = end;
    String marks = marks();
    skipBlanks();
    return lexemes.phrase(piece, marks.indexOf('*') >= 0, marks.isEmpty() ? "" : classes(marks));
  }

  private int afterPlainWord() {
    int end = at;
    for (int c = charAt(end);
        c >= 0 && !WordListScanner.isBlank(c) && "&|!()<:".indexOf(c) < 0;
        c = charAt(end)) {
      end = Math.min(text.length(), end + (c == '\\' ? 2 : 1));
    }
    return end;
  }

  /** Reads the weight classes and asterisks that follow a word after a colon. */
  private String marks() {
    if (charAt(at) != ':') {
      return "";
    }
    int start = ++at;
    while (at < text.length() && "*ABCDabcd".indexOf(text.charAt(at)) >= 0) {
      at++;
    }
    return text.substring(start, at).toUpperCase(Locale.ROOT);
  }

  private static String classes(String marks) {
    StringBuilder classes = new StringBuilder();
    for (char letter = 'A'; letter <= WordList.LEAST_CLASS; letter++) {
      if (marks.indexOf(letter) >= 0) {
        classes.append(letter);
      }
    }
    return classes.toString();
  }

  /** The character at a position, or -1 behind the text. */
  private int charAt(int position) {
    return position < text.length() ? text.charAt(position) : -1;
  }

  private boolean take(char wanted) {
    boolean found = charAt(at) == wanted;
    if (found) {
      at++;
      skipBlanks();
    }
    return found;
  }

  private void skipBlanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private DatabaseException syntax(String what) {
    return new DatabaseException(
        SqlState.SYNTAX_ERROR,
        "syntax error in the text query \""
            + text
            + "\": "
            + what
            + "; websearch_to_tsquery takes every text");
  }
}
