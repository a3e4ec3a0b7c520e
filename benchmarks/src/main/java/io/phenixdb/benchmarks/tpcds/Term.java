package io.phenixdb.benchmarks.tpcds;

import java.util.ArrayList;
import java.util.List;

/**
 * The right side of a template's {@code define}, such as {@code random(1998, 2002, uniform)}.
 *
 * @param text the name of a function, an operator, a literal, or a variable in its brackets
 * @param arguments of a function or operator; a pair in braces is the function {@code pair}
 */
record Term(String text, List<Term> arguments) {
  static Term parse(String source) {
    return new Parser(source.strip()).operation();
  }

  Term argument(int index) {
    return arguments.get(index);
  }

  private static final class Parser {
    private final String source;
    private int position;

    Parser(String source) {
      this.source = source + ";";
    }

    Term operation() {
      Term term = operand();
      while (peek() == '+' || peek() == '/') {
        String operator = String.valueOf(source.charAt(position++));
        term = new Term(operator, List.of(term, operand()));
      }
      return term;
    }

    private Term operand() {
      if (peek() == '{') {
        return new Term("pair", arguments());
      }
      int start = position;
      if (peek() == '"') {
        position = source.indexOf('"', start + 1) + 1;
        return new Term(source.substring(start + 1, position - 1), List.of());
      }
      while ("(),}+/; ".indexOf(source.charAt(position)) < 0) {
        position++;
      }
      String word = source.substring(start, position);
      return new Term(word, peek() == '(' ? arguments() : List.of());
    }

    private List<Term> arguments() {
      List<Term> terms = new ArrayList<>();
      do {
        position++;
        terms.add(operation());
      } while (peek() == ',');
      position++;
      return terms;
    }

    private char peek() {
      while (Character.isWhitespace(source.charAt(position))) {
        position++;
      }
      return source.charAt(position);
    }
  }
}
