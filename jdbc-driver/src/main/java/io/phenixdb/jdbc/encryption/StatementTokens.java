package io.phenixdb.jdbc.encryption;

import io.phenixdb.jdbc.rollout.SqlTokens;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tokens of a statement, each with its clause and its enclosing parentheses. Immutable. */
final class StatementTokens {
  private static final Set<String> CLAUSES =
      Set.of(
          "select",
          "returning",
          "from",
          "where",
          "set",
          "group",
          "having",
          "order",
          "on",
          "values",
          "limit",
          "partition",
          "window");

  private final String sql;
  private final List<int[]> spans;
  private final List<String> texts = new ArrayList<>();
  private final List<String> clauses = new ArrayList<>();
  private final List<Integer> openers = new ArrayList<>();
  private final List<Integer> parameters = new ArrayList<>();

  StatementTokens(String sql) {
    this.sql = sql;
    this.spans = SqlTokens.spans(sql);
    Deque<Integer> open = new ArrayDeque<>();
    String clause = "";
    for (int[] span : spans) {
      int at = texts.size();
      String text = sql.substring(span[0], span[1]).toLowerCase(Locale.ROOT);
      if (is(text, ")", "]") && !open.isEmpty()) {
        clause = clauses.get(open.pop());
      } else if (CLAUSES.contains(text) && !is(at - 1, ".")) {
        clause = text;
      } else if (text.equals("?")) {
        parameters.add(at);
      }
      texts.add(text);
      clauses.add(clause);
      openers.add(open.isEmpty() ? -1 : open.peek());
      if (is(text, "(", "[")) {
        open.push(at);
      }
    }
  }

  int size() {
    return texts.size();
  }

  /** A token in lower case; empty outside of the statement. */
  String text(int at) {
    return at >= 0 && at < size() ? texts.get(at) : "";
  }

  /** The same without the quotes of a name. */
  String name(int at) {
    return text(at).replaceAll("^[\"`]|[\"`]$", "").replace("\"\"", "\"");
  }

  boolean isName(int at) {
    return !text(at).isEmpty()
        && (Character.isLetter(text(at).charAt(0)) || "_\"`".indexOf(text(at).charAt(0)) >= 0);
  }

  boolean isNumber(int at) {
    return text(at).matches("[0-9]+(\\.[0-9]+)?");
  }

  boolean is(int at, String... choices) {
    return is(text(at), choices);
  }

  private static boolean is(String text, String... choices) {
    return Arrays.asList(choices).contains(text);
  }

  /** Whether the statement has one of some tokens. */
  boolean has(String... choices) {
    return Arrays.stream(choices).anyMatch(texts::contains);
  }

  /** All names and words. */
  Set<String> names() {
    return IntStream.range(0, size())
        .filter(this::isName)
        .mapToObj(this::name)
        .collect(Collectors.toSet());
  }

  /** Whether a token stands in one of some clauses, named by their first words. */
  boolean isIn(int at, String... choices) {
    return is(clauses.get(at), choices);
  }

  /** The parenthesis that encloses a token, or -1. */
  int opener(int at) {
    return openers.get(at);
  }

  /** The parenthesis that closes another, or the end of the statement. */
  int closer(int opener) {
    int at = opener + 1;
    while (at < size() && opener(at) >= opener) {
      at++;
    }
    return at;
  }

  /** The first token of each item of a list in parentheses. */
  List<Integer> items(int opener) {
    return IntStream.range(opener + 1, closer(opener))
        .filter(at -> opener(at) == opener && (at == opener + 1 || is(at - 1, ",")))
        .boxed()
        .toList();
  }

  /** The first token of the qualified name that ends at a token. */
  int startOfName(int last) {
    return is(last - 1, ".") ? startOfName(last - 2) : last;
  }

  /** The last token of the qualified name that begins at a token. */
  int endOfName(int first) {
    return is(first + 1, ".") ? endOfName(first + 2) : first;
  }

  /** The number, from 1, of the parameter at a token. */
  int parameter(int at) {
    return Collections.binarySearch(parameters, at) + 1;
  }

  int parameterCount() {
    return parameters.size();
  }

  /** The text from one token up to another, which is excluded. */
  String source(int from, int to) {
    return sql.substring(from == 0 ? 0 : offset(from), offset(to));
  }

  private int offset(int at) {
    return at < size() ? spans.get(at)[0] : sql.length();
  }
}
