package io.phenixdb.executor.value.ltree;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * An LTXTQUERY, such as {@code Europe & !(Asia | Afr*)}: a condition on the labels of a path.
 * Immutable.
 */
public final class LabelQuery {
  private static final Pattern TOKEN = Pattern.compile("[&|!()]|[^&|!()\\s]+");
  private static final int MAX_TOKENS = 1_000;

  private final char operator;
  private final String text;
  private final Predicate<List<String>> test;

  private LabelQuery(char operator, String text, Predicate<List<String>> test) {
    this.operator = operator;
    this.text = text;
    this.test = test;
  }

  /** The condition of a text; 42601 if it is none. */
  public static LabelQuery parse(String text) {
    Deque<String> tokens =
        new ArrayDeque<>(
            TOKEN.matcher(text).results().limit(MAX_TOKENS + 1).map(each -> each.group()).toList());
    if (tokens.size() > MAX_TOKENS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "an LTXTQUERY has at most " + MAX_TOKENS + " words and operators");
    }
    LabelQuery query = or(tokens);
    require(tokens.isEmpty());
    return query;
  }

  private static LabelQuery or(Deque<String> tokens) {
    LabelQuery left = and(tokens);
    while (take(tokens, "|")) {
      LabelQuery right = and(tokens);
      left =
          new LabelQuery(
              '|', left.enclosedIf("|") + " | " + right.enclosedIf("|"), left.test.or(right.test));
    }
    return left;
  }

  private static LabelQuery and(Deque<String> tokens) {
    LabelQuery left = operand(tokens);
    while (take(tokens, "&")) {
      LabelQuery right = operand(tokens);
      left =
          new LabelQuery(
              '&', left.enclosedIf("|") + " & " + right.enclosedIf("|"), left.test.and(right.test));
    }
    return left;
  }

  private static LabelQuery operand(Deque<String> tokens) {
    if (take(tokens, "!")) {
      LabelQuery inner = operand(tokens);
      return new LabelQuery('!', "!" + inner.enclosedIf("|&!"), inner.test.negate());
    }
    if (take(tokens, "(")) {
      LabelQuery inner = or(tokens);
      require(take(tokens, ")"));
      return inner;
    }
    require(!tokens.isEmpty());
    LabelPattern word = LabelPattern.parse(tokens.remove());
    return new LabelQuery(' ', word.toString(), word::matchesAny);
  }

  private static boolean take(Deque<String> tokens, String sign) {
    return sign.equals(tokens.peek()) && tokens.remove(sign);
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "an LTXTQUERY joins words with &, |, ! and parentheses");
    }
  }

  private String enclosedIf(String operators) {
    return operators.indexOf(operator) < 0 ? text : "( " + text + " )";
  }

  /** Whether a path meets the condition. */
  public boolean matches(LabelPath path) {
    return test.test(path.labels());
  }

  @Override
  public String toString() {
    return text;
  }
}
