package io.phenixdb.executor.function.regex;

import org.jspecify.annotations.Nullable;

/** Translates an SQL regular expression, the pattern of SIMILAR TO. Stateless. */
public final class SimilarPattern {
  private SimilarPattern() {}

  /**
   * An expression that matches whole texts. Its only group is the part between the two separators
   * (the escape character and a double quote), if the pattern has any.
   *
   * @param escape a code point, or -1 for none
   */
  public static Regex compile(String pattern, int escape) {
    return Regex.compile(expression(pattern, escape), RegexOptions.DEFAULT);
  }

  /** The text of that expression. */
  public static String expression(String pattern, int escape) {
    int[] characters = pattern.codePoints().toArray();

    StringBuilder out = new StringBuilder("^(?:");
    int separators = 0;
    int i = 0;
    while (i < characters.length) {
      int c = characters[i++];

      if (c == escape) {
        if (i < characters.length && characters[i] == '"') {
          out.append(separator(++separators, pattern));
        } else if (i < characters.length) {
          out.append('\\').appendCodePoint(characters[i]);
        }
        i++;
      } else if (c == '[') {
        i = bracket(characters, i, escape, out);
      } else {
        switch (c) {
          case '%' -> out.append(".*");
          case '_' -> out.append('.');
          case '(' -> out.append("(?:");
          case '\\', '.', '^', '$' -> out.append('\\').appendCodePoint(c);
          default -> out.appendCodePoint(c);
        }
      }
    }
    return out.append(")$").toString();
  }

  private static String separator(int number, String pattern) {
    if (number > 2) {
      throw Regex.invalid(pattern, "it has more than two separators");
    }
    // The part before the first separator takes as little as it can, and the next as much.
    return number == 1 ? "){1,1}?(" : "){1,1}(?:";
  }

  /** Copies the brackets whose content starts at an index; returns the index after them. */
  private static int bracket(int[] characters, int start, int escape, StringBuilder out) {
    out.append('[');
    int first = start < characters.length && characters[start] == '^' ? start + 1 : start;
    int depth = 1;
    int i = start;
    while (i < characters.length && depth > 0) {
      int c = characters[i++];
      if (c == escape && i < characters.length) {
        out.append('\\').appendCodePoint(characters[i++]);
        continue;
      }
      if (c == '[' && i < characters.length && characters[i] == ':') {
        depth++;
      } else if (c == ']' && i - 1 > first) {
        depth--;
      }
      out.append(c == '\\' ? "\\\\" : Character.toString(c));
    }
    return i;
  }

  /** The part of a text that a compiled pattern marks; null if the text does not match. */
  public static @Nullable String substring(Regex pattern, String text, Runnable cancellation) {
    RegexSearch search = pattern.search(text, cancellation);
    return search.next() ? search.group(search.groupCount()) : null;
  }
}
