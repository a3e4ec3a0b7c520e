package io.phenixdb.executor.function.text;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.builtin.PatternFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * LIKE, SIMILAR TO and regular expressions. A pattern is compiled when it changes. The blanks that
 * fill up a CHAR belong to the text, as in PostgreSQL, but not to the pattern.
 */
public final class PatternFunctions {
  private static final int PATTERN_LIMIT = 100_000;

  private PatternFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(PatternFunction function) {
    return switch (function) {
      case LIKE -> args -> like(args, false);
      case ILIKE -> args -> like(args, true);
      case SIMILAR_TO ->
          args -> {
            Compiled<Pattern> patterns =
                new Compiled<>(text -> SimilarPattern.compile(text, escape(args, 0, -1)));
            return (row, out) ->
                out.appendLong(
                    patterns
                            .get(args.string(1, row))
                            .matcher(args.watched(args.filledString(0, row)))
                            .matches()
                        ? 1
                        : 0);
          };
      case MATCHES_PATTERNS -> QuantifiedPatterns::of;
      case REGEXP_LIKE ->
          args -> {
            Compiled<Pattern> patterns =
                new Compiled<>(text -> regex(text, args.count() > 2 ? args.string(2, 0) : ""));
            return (row, out) ->
                out.appendLong(
                    patterns
                            .get(args.string(1, row))
                            .matcher(args.watched(args.filledString(0, row)))
                            .find()
                        ? 1
                        : 0);
          };
      case REGEXP_REPLACE -> RegexpFunctions::replace;
      case REGEXP_SUBSTR -> RegexpFunctions::part;
      case REGEXP_COUNT -> RegexpFunctions::count;
      case REGEXP_INSTR -> RegexpFunctions::position;
      case REGEXP_MATCH -> args -> (row, out) -> SplitFunctions.match(args, row, out);
      case REGEXP_MATCH_ROWS -> args -> (row, out) -> SplitFunctions.matches(args, row, out);
      case REGEXP_SPLIT_TO_ARRAY ->
          args -> (row, out) -> SplitFunctions.splitByPattern(args, row, out);
      case STRING_TO_ARRAY -> args -> (row, out) -> SplitFunctions.split(args, row, out);
    };
  }

  /** The last pattern compiled, by its text. */
  private static final class Compiled<T> {
    private final Function<String, T> compile;
    private @Nullable String text;
    private @Nullable T pattern;

    Compiled(Function<String, T> compile) {
      this.compile = compile;
    }

    T get(String wanted) {
      T current = pattern;
      if (current == null || !wanted.equals(text)) {
        current = compile.apply(wanted);
        pattern = current;
        text = wanted;
      }
      return current;
    }
  }

  private static RowFunction like(Arguments args, boolean ignoreCase) {
    int[] escapeOf = {-1};
    Compiled<LikePattern> patterns =
        new Compiled<>(text ->
            LikePattern.compile(ignoreCase ? text.toLowerCase(Locale.ROOT) : text, escapeOf[0]));
    LikePattern fixed = null;
    if (args.constant(1) && (args.count() < 3 || args.constant(2))) {
      escapeOf[0] = escape(args, 0, '\\');
      fixed = args.isNull(1, 0) ? null : patterns.get(args.string(1, 0));
    }
    LikePattern constant = fixed;
    return (row, out) -> {
      LikePattern pattern = constant;
      if (pattern == null) {
        escapeOf[0] = escape(args, row, '\\');
        pattern = patterns.get(args.string(1, row));
      }
      boolean matches;
      if (ignoreCase) {
        byte[] lower =
            args.filledString(0, row).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
        matches = pattern.matches(lower, 0, lower.length);
      } else {
        matches = pattern.matches(args.bytes(0), args.start(0, row), args.filledEnd(0, row));
      }
      out.appendLong(matches ? 1 : 0);
    };
  }

  private static int escape(Arguments args, int row, int otherwise) {
    if (args.count() < 3) {
      return otherwise;
    }
    if (args.isNull(2, row)) {
      return -1;
    }
    String escape = args.string(2, row);
    if (escape.isEmpty()) {
      return -1;
    }
    if (escape.codePointCount(0, escape.length()) != 1) {
      throw Errors.invalidArgument("the escape '" + escape + "' is not one character");
    }
    return escape.codePointAt(0);
  }

  /** A pattern whose search takes time linear in the text: it knows no back references. */
  static Pattern regex(String text, String flags) {
    int options = Pattern.DOTALL;
    for (int i = 0; i < flags.length(); i++) {
      switch (flags.charAt(i)) {
        case 'i' -> options |= Pattern.CASE_INSENSITIVE;
        case 'm', 'n' -> options = options & ~Pattern.DOTALL | Pattern.MULTILINE;
        case 'p' -> options &= ~Pattern.DOTALL;
        case 'w' -> options |= Pattern.MULTILINE;
        case 's' -> options |= Pattern.DOTALL;
        case 'g', 'c' -> {}
        default ->
            throw Errors.invalidArgument(
                "'"
                    + flags.charAt(i)
                    + "' is no flag of a regular expression: use g, i, m, p, s, w");
      }
    }
    return compile(text, options);
  }

  static Pattern compile(String text, int options) {
    if (text.length() > PATTERN_LIMIT) {
      throw Errors.invalidArgument(
          "a regular expression of "
              + text.length()
              + " characters; the limit is "
              + PATTERN_LIMIT);
    }
    try {
      return Pattern.compile(RegexSyntax.translated(text), options);
    } catch (PatternSyntaxException e) {
      throw new DatabaseException(
          SqlState.INVALID_REGULAR_EXPRESSION,
          "'"
              + text
              + "' is no regular expression: "
              + e.getDescription()
              + "; back references and look-around are not supported",
          e);
    }
  }
}
