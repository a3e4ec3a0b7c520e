package io.phenixdb.jdbc.program;

import io.phenixdb.jdbc.rollout.SqlTokens;
import java.util.List;
import java.util.Locale;

/** A text with its tokens. Immutable. */
final class SqlText {
  private final String sql;
  private final List<int[]> spans;

  SqlText(String sql) {
    this.sql = sql;
    this.spans = SqlTokens.spans(sql);
  }

  int size() {
    return spans.size();
  }

  /** Whether there is a token at an index, and it is one of some words or symbols. */
  boolean is(int index, String... words) {
    if (index < 0 || index >= size()) {
      return false;
    }
    int[] span = spans.get(index);
    for (String word : words) {
      if (span[1] - span[0] == word.length()
          && sql.regionMatches(true, span[0], word, 0, word.length())) {
        return true;
      }
    }
    return false;
  }

  /** The text of the tokens {@code [from, to)}. */
  String text(int from, int to) {
    return from >= to ? "" : sql.substring(spans.get(from)[0], spans.get(to - 1)[1]);
  }

  /** The name that an identifier stands for. */
  String name(int index) {
    String text = text(index, index + 1);
    return text.length() > 1 && text.startsWith("\"")
        ? text.substring(1, text.length() - 1).replace("\"\"", "\"")
        : text.toLowerCase(Locale.ROOT);
  }

  /**
   * The first of some words from an index on, outside of brackets and BEGIN ATOMIC; else the size.
   */
  int find(int from, String... words) {
    int brackets = 0;
    int blocks = 0;
    for (int at = from; at < size(); at++) {
      if (brackets <= 0 && blocks == 0 && is(at, words)) {
        return at;
      }
      brackets += is(at, "(", "[", "{") ? 1 : is(at, ")", "]", "}") ? -1 : 0;
      if (blocks == 0 ? is(at, "atomic") && is(at - 1, "begin") : is(at, "case")) {
        blocks++;
      } else if (blocks > 0 && is(at, "end")) {
        blocks--;
      }
    }
    return size();
  }

  /** The number of parameters among the tokens {@code [from, to)}. {@code ??} is an operator. */
  int parameters(int from, int to) {
    int count = 0;
    for (int at = from; at < to; at++) {
      if (sql.startsWith("??", spans.get(at)[0])) {
        at++;
      } else if (is(at, "?")) {
        count++;
      }
    }
    return count;
  }
}
