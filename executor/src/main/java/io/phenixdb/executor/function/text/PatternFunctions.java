package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.LastValue;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.regex.Regex;
import io.phenixdb.executor.function.regex.RegexpFunctions;
import io.phenixdb.executor.function.regex.SimilarPattern;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * LIKE, SIMILAR TO and regular expressions. A pattern is compiled when it changes. The blanks that
 * fill up a CHAR belong to the text, as in PostgreSQL, but not to the pattern.
 */
public final class PatternFunctions {
  private PatternFunctions() {}

  /** A pattern with its escape character, which is -1 for none. */
  private record Escaped(String pattern, int escape) {}

  /** The computation of a function. */
  public static RowFunction.Factory of(PatternFunction function) {
    return switch (function) {
      case LIKE -> args -> like(args, false);
      case ILIKE -> args -> like(args, true);
      case SIMILAR_TO -> PatternFunctions::similar;
      case SUBSTRING_SIMILAR -> PatternFunctions::similarSubstring;
      case LIKE_ESCAPE ->
          args ->
              (row, out) ->
                  out.appendString(withBackslashes(args.string(0, row), escape(args, 1, row)));
      case SIMILAR_TO_ESCAPE ->
          args ->
              (row, out) ->
                  out.appendString(
                      SimilarPattern.expression(args.string(0, row), escape(args, 1, row)));
      case MATCHES_PATTERNS -> QuantifiedPatterns::of;
      case REGEXP_LIKE -> RegexpFunctions.call(batch -> batch::like);
      case REGEXP_REPLACE -> RegexpFunctions.call(batch -> batch::replace);
      case REGEXP_REPLACE_DOLLARS -> RegexpFunctions.call(batch -> batch::replaceWithDollars);
      case REGEXP_SUBSTR -> RegexpFunctions.call(batch -> batch::substring);
      case REGEXP_COUNT -> RegexpFunctions.call(batch -> batch::count);
      case REGEXP_INSTR -> RegexpFunctions.call(batch -> batch::position);
      case REGEXP_MATCH -> RegexpFunctions.call(batch -> batch::match);
      case REGEXP_MATCH_ROWS -> RegexpFunctions.call(batch -> batch::matches);
      case REGEXP_SPLIT_TO_ARRAY -> RegexpFunctions.call(batch -> batch::split);
      case STRING_TO_ARRAY -> args -> (row, out) -> SplitFunctions.split(args, row, out);
    };
  }

  private static RowFunction like(Arguments args, boolean ignoreCase) {
    IntFunction<LikePattern> patterns =
        patterns(
            args,
            source ->
                LikePattern.compile(
                    ignoreCase ? source.pattern().toLowerCase(Locale.ROOT) : source.pattern(),
                    ignoreCase ? Character.toLowerCase(source.escape()) : source.escape(),
                    args.context()::checkCancelled));
    return (row, out) -> {
      LikePattern pattern = patterns.apply(row);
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

  private static RowFunction similar(Arguments args) {
    IntFunction<Regex> patterns = similarPatterns(args);
    Runnable cancellation = args.context()::checkCancelled;
    return (row, out) ->
        out.appendLong(
            patterns.apply(row).isFoundIn(args.filledString(0, row), cancellation) ? 1 : 0);
  }

  private static RowFunction similarSubstring(Arguments args) {
    IntFunction<Regex> patterns = similarPatterns(args);
    Runnable cancellation = args.context()::checkCancelled;
    return (row, out) -> {
      String part =
          SimilarPattern.substring(patterns.apply(row), args.string(0, row), cancellation);
      out.appendStringOrNull(part);
    };
  }

  private static IntFunction<Regex> similarPatterns(Arguments args) {
    return patterns(args, source -> SimilarPattern.compile(source.pattern(), source.escape()));
  }

  /** The compiled second argument of each row, with the escape character of the third. */
  private static <T> IntFunction<T> patterns(Arguments args, Function<Escaped, T> compiler) {
    if (args.constant(1) && (args.count() < 3 || args.constant(2))) {
      return args.meaning(1, pattern -> compiler.apply(new Escaped(pattern, escape(args, 2, 0))));
    }
    LastValue<Escaped, T> last = new LastValue<>(compiler);
    return row -> last.of(new Escaped(args.string(1, row), escape(args, 2, row)));
  }

  private static String withBackslashes(String pattern, int escape) {
    StringBuilder out = new StringBuilder();
    boolean escaped = false;
    for (int c : pattern.codePoints().toArray()) {
      boolean escapes = c == escape && !escaped;
      out.append(escapes ? "\\" : c == '\\' && !escaped ? "\\\\" : Character.toString(c));
      escaped = escapes;
    }
    return out.toString();
  }

  private static int escape(Arguments args, int index, int row) {
    if (args.count() <= index) {
      return '\\';
    }
    String escape = args.string(index, row);
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw Errors.invalidArgument("the escape '" + escape + "' is not one character");
    }
    return escape.isEmpty() ? -1 : escape.codePointAt(0);
  }
}
