package io.phenixdb.executor.function.regex;

import io.phenixdb.executor.value.Errors;
import java.util.regex.Pattern;

/**
 * The flags of a regular expression.
 *
 * @param dotAll whether {@code .} and negated brackets match a newline
 * @param multiline whether {@code ^} and {@code $} match at each line
 * @param expanded whether white space and comments in the pattern are ignored
 * @param literal whether the pattern is a plain string
 */
public record RegexOptions(
    boolean ignoreCase, boolean dotAll, boolean multiline, boolean expanded, boolean literal) {
  /** The options without any flag. */
  public static final RegexOptions DEFAULT = new RegexOptions(false, true, false, false, false);

  /** The flags of {@code java.util.regex}. */
  int javaFlags() {
    return Pattern.UNIX_LINES
        | Pattern.UNICODE_CASE
        | (ignoreCase ? Pattern.CASE_INSENSITIVE : 0)
        | (dotAll ? Pattern.DOTALL : 0)
        | (multiline ? Pattern.MULTILINE : 0);
  }

  /**
   * These options changed by PostgreSQL's flag letters; the last one wins. {@code g} is ignored.
   *
   * @throws DatabaseException 22023 for an unknown letter
   */
  RegexOptions with(String flags) {
    boolean newIgnoreCase = ignoreCase;
    boolean newDotAll = dotAll;
    boolean newMultiline = multiline;
    boolean newExpanded = expanded;
    boolean newLiteral = literal;
    for (int i = 0; i < flags.length(); i++) {
      char flag = flags.charAt(i);
      switch (flag) {
        case 'i', 'c' -> newIgnoreCase = flag == 'i';
        case 'x', 't' -> newExpanded = flag == 'x';
        case 'q' -> newLiteral = true;
        case 'm', 'n', 'p', 's', 'w' -> {
          newDotAll = flag == 's' || flag == 'w';
          newMultiline = flag != 's' && flag != 'p';
        }
        case 'g' -> {}
        case 'b', 'e' ->
            throw Errors.notSupported(
                "the flag '" + flag + "' for POSIX basic or extended syntax is not supported");
        default ->
            throw Errors.invalidArgument(
                "'"
                    + flag
                    + "' is no flag of a regular expression: use c, g, i, m, n, p, q, s, t, w, x");
      }
    }
    return new RegexOptions(newIgnoreCase, newDotAll, newMultiline, newExpanded, newLiteral);
  }
}
