package io.phenixdb.storage.index.text;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** A text query as PostgreSQL has it. Immutable. */
public sealed interface TsQuery {

  /** The largest distance of {@link Follows}. */
  int MAX_DISTANCE = 16_384;

  /** The query without words, which matches nothing and is no part of another one. */
  record Empty() implements TsQuery {}

  /**
   * A word as it is indexed.
   *
   * @param prefix whether it matches all words that start with it
   * @param classes the weight classes that it matches, in order from A to D; empty for all
   */
  record Lexeme(String word, boolean prefix, String classes) implements TsQuery {
    Lexeme withWord(String other) {
      return new Lexeme(other, prefix, classes);
    }

    boolean accepts(char weightClass) {
      return classes.isEmpty() || classes.indexOf(weightClass) >= 0;
    }
  }

  /** {@code !operand}. */
  record Not(TsQuery operand) implements TsQuery {}

  /** An operator with two operands. */
  sealed interface Binary extends TsQuery {
    TsQuery left();

    TsQuery right();
  }

  /** {@code left & right}. */
  record And(TsQuery left, TsQuery right) implements Binary {}

  /** {@code left | right}. */
  record Or(TsQuery left, TsQuery right) implements Binary {}

  /**
   * {@code left <distance> right}: the right match starts this many words after the left one ends.
   */
  record Follows(TsQuery left, TsQuery right, int distance) implements Binary {}

  /** An operator, or its other operand if one is empty. */
  static TsQuery simplified(Binary operator) {
    return operator.left() instanceof Empty
        ? operator.right()
        : operator.right() instanceof Empty ? operator.left() : operator;
  }

  /** The negation; that of the empty query is empty. */
  default TsQuery negated() {
    return this instanceof Empty ? this : new Not(this);
  }

  /** The same operators, with each word replaced. */
  default TsQuery withLexemes(Function<Lexeme, TsQuery> replacement) {
    return switch (this) {
      case Empty _ -> this;
      case Lexeme lexeme -> replacement.apply(lexeme);
      case Not not -> new Not(not.operand().withLexemes(replacement));
      case And and ->
          new And(and.left().withLexemes(replacement), and.right().withLexemes(replacement));
      case Or or -> new Or(or.left().withLexemes(replacement), or.right().withLexemes(replacement));
      case Follows phrase ->
          new Follows(
              phrase.left().withLexemes(replacement),
              phrase.right().withLexemes(replacement),
              phrase.distance());
    };
  }

  /** The number of words and operators. */
  default int nodeCount() {
    return switch (this) {
      case Empty _ -> 0;
      case Lexeme _ -> 1;
      case Not not -> 1 + not.operand().nodeCount();
      case Binary operator -> 1 + operator.left().nodeCount() + operator.right().nodeCount();
    };
  }

  /** The words from left to right, the negated ones too. */
  default List<Lexeme> lexemes() {
    List<Lexeme> lexemes = new ArrayList<>();
    collect(this, lexemes);
    return lexemes;
  }

  private static void collect(TsQuery query, List<Lexeme> lexemes) {
    switch (query) {
      case Empty _ -> {}
      case Lexeme lexeme -> lexemes.add(lexeme);
      case Not not -> collect(not.operand(), lexemes);
      case Binary operator -> {
        collect(operator.left(), lexemes);
        collect(operator.right(), lexemes);
      }
    }
  }

  /** The text form, such as {@code 'cat' & !'dog':*}. */
  default String text() {
    StringBuilder out = new StringBuilder(64);
    write(this, 0, out);
    return out.toString();
  }

  /** Writes a part, in parentheses if its operator binds less tightly than is asked for. */
  private static void write(TsQuery query, int minPrecedence, StringBuilder out) {
    int precedence = precedence(query);
    if (precedence < minPrecedence) {
      write(query, precedence, out.append("( "));
      out.append(" )");
      return;
    }
    switch (query) {
      case Empty _ -> {}
      case Lexeme lexeme -> {
        Lexemes.quote(lexeme.word(), out);
        if (lexeme.prefix() || !lexeme.classes().isEmpty()) {
          out.append(lexeme.prefix() ? ":*" : ":").append(lexeme.classes());
        }
      }
      case Not not -> write(not.operand(), precedence, out.append('!'));
      case Binary operator -> {
        write(operator.left(), precedence, out);
        out.append(symbol(operator));
        write(operator.right(), operator instanceof Follows ? precedence + 1 : precedence, out);
      }
    }
  }

  private static int precedence(TsQuery query) {
    return switch (query) {
      case Or _ -> 1;
      case And _ -> 2;
      case Follows _ -> 3;
      case Not _, Lexeme _, Empty _ -> 4;
    };
  }

  private static String symbol(Binary operator) {
    return switch (operator) {
      case Or _ -> " | ";
      case And _ -> " & ";
      case Follows follows -> follows.distance() == 1 ? " <-> " : " <" + follows.distance() + "> ";
    };
  }
}
