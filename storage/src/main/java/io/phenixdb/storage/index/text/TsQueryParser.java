package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads {@code word & (other | start:*) & !third <-> fourth:A} by recursive descent. {@code !}
 * binds most tightly, then {@code <->}, {@code &} and {@code |}. Used for one text.
 */
final class TsQueryParser {
  private static final int MAX_NESTING = 100;
  private static final Pattern DISTANCE = Pattern.compile("<(-|\\d{1,9})>");
  private static final Pattern WORD =
      Pattern.compile(
          "(?:(?!''(?!'))"
              + Lexemes.QUOTED
              + "|((?!')(?:[^\\s&|!()<:\\\\]++|\\\\[\\s\\S]?)++))(?::([A-Da-d*]*+))?");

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
    Matcher operator = DISTANCE.matcher(text);
    while (operator.region(at, text.length()).lookingAt()) {
      at = operator.end();
      skipBlanks();
      int distance = operator.group(1).equals("-") ? 1 : Integer.parseInt(operator.group(1));
      query = query.followedBy(operand(depth), TsQueries.requireDistance(distance));
    }
    return query;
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
    Matcher word = WORD.matcher(text).region(at, text.length());
    if (!word.lookingAt()) {
      throw syntax(
          at == text.length()
              ? "it ends where a word is expected"
              : "there is no word before \"" + text.substring(at) + "\"");
    }
    at = word.end();
    skipBlanks();
    String suffix = Objects.requireNonNullElse(word.group(3), "").toUpperCase(Locale.ROOT);
    String classes =
        Stream.of("A", "B", "C", "D").filter(suffix::contains).collect(Collectors.joining());
    String piece =
        word.group(1) == null
            ? Lexemes.unescaped(word.group(2), false)
            : Lexemes.unescaped(word.group(1), true);
    return lexemes.phrase(piece, suffix.contains("*"), classes);
  }

  private boolean take(char wanted) {
    boolean found = at < text.length() && text.charAt(at) == wanted;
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
