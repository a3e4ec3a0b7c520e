package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code +must -mustNot may start* mispelt~ "a phrase" (group)}. Every text has a meaning: a
 * quote or a parenthesis that is never closed ends with the text, other punctuation separates
 * words.
 */
final class BooleanQueryReader {
  static final int MOST_NESTING = 100;

  private static final Pattern EDITS = Pattern.compile("~([0-9]?)$");
  private static final int MOST_EDITS = 2;

  private final String text;
  private final QueryWords words;
  private int at;

  BooleanQueryReader(String text, QueryWords words) {
    this.text = text;
    this.words = words;
  }

  @Nullable TextQuery read() {
    List<TextQuery> must = new ArrayList<>();
    List<TextQuery> should = new ArrayList<>();
    List<TextQuery> mustNot = new ArrayList<>();
    while (at < text.length()) { // a parenthesis too many is passed over
      clauses(must, should, mustNot, 0);
    }
    return group(must, should, mustNot);
  }

  private static @Nullable TextQuery group(
      List<TextQuery> must, List<TextQuery> should, List<TextQuery> mustNot) {
    return must.isEmpty() && should.isEmpty() ? null : new TextQuery.Clauses(must, should, mustNot);
  }

  /** Reads up to a closing parenthesis, and this with it. */
  private void clauses(
      List<TextQuery> must, List<TextQuery> should, List<TextQuery> mustNot, int depth) {
    char sign = ' ';
    while (at < text.length()) {
      char next = text.charAt(at);
      if (next == ')') {
        at++;
        return;
      }
      if (next == '+' || next == '-') {
        sign = next;
        at++;
      } else if (Character.isWhitespace(next)) {
        sign = ' ';
        at++;
      } else {
        TextQuery part = part(next, depth);
        if (part != null) {
          (sign == '+' ? must : sign == '-' ? mustNot : should).add(part);
        }
        sign = ' ';
      }
    }
  }

  private @Nullable TextQuery part(char first, int depth) {
    if (first == '"') {
      int end = text.indexOf('"', at + 1);
      String phrase = text.substring(at + 1, end < 0 ? text.length() : end);
      at = end < 0 ? text.length() : end + 1;
      return words.phrase(phrase);
    }
    if (first == '(') {
      requireNesting(depth + 1);
      at++;
      List<TextQuery> must = new ArrayList<>();
      List<TextQuery> should = new ArrayList<>();
      List<TextQuery> mustNot = new ArrayList<>();
      clauses(must, should, mustNot, depth + 1);
      return group(must, should, mustNot);
    }
    int start = at;
    while (at < text.length() && !endsWord(text.charAt(at))) {
      at++;
    }
    String word = text.substring(start, at);
    Matcher edits = EDITS.matcher(word).region(Math.max(0, word.length() - 2), word.length());
    if (edits.find()) {
      return words.phrase(
          word.substring(0, edits.start()),
          edits.group(1).isEmpty()
              ? QueryWords.FITTING_EDITS
              : Math.min(MOST_EDITS, Integer.parseInt(edits.group(1))));
    }
    return word.endsWith("*")
        ? words.prefix(word.substring(0, word.length() - 1))
        : words.phrase(word);
  }

  private static boolean endsWord(char next) {
    return Character.isWhitespace(next) || next == '"' || next == '(' || next == ')';
  }

  static void requireNesting(int depth) {
    if (depth > MOST_NESTING) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a text query can have at most " + MOST_NESTING + " parentheses within each other");
    }
  }
}
