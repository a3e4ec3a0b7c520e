package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.Preparation;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.regex.Regex;
import io.phenixdb.executor.function.regex.RegexpFunctions;
import io.phenixdb.executor.function.regex.SimilarPattern;
import io.phenixdb.planner.catalog.builtin.PatternFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.IntFunction;

/**
 * LIKE, SIMILAR TO and regular expressions. A pattern is compiled when it changes. The blanks that
 * fill up a CHAR belong to the text, as in PostgreSQL, but not to the pattern.
 */
public final class PatternFunctions {
  private PatternFunctions() {}

  /** Compiles patterns of LIKE with an escape character, which is -1 for none. */
  private record Like(int escape, boolean ignoreCase) implements Preparation.OfText<LikePattern> {
    @Override
    public LikePattern read(String pattern) {
      return ignoreCase
          ? LikePattern.compile(pattern.toLowerCase(Locale.ROOT), Character.toLowerCase(escape))
          : LikePattern.compile(pattern, escape);
    }
  }

  /** Compiles patterns of SIMILAR TO with an escape character, which is -1 for none. */
  private record Similar(int escape) implements Preparation.OfText<Regex> {
    @Override
    public Regex read(String pattern) {
      return SimilarPattern.compile(pattern, escape);
    }
  }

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
      case REGEXP_LIKE -> args -> new RegexpFunctions(args)::like;
      case REGEXP_REPLACE -> args -> new RegexpFunctions(args)::replace;
      case REGEXP_REPLACE_DOLLARS -> args -> new RegexpFunctions(args)::replaceWithDollars;
      case REGEXP_SUBSTR -> args -> new RegexpFunctions(args)::substring;
      case REGEXP_COUNT -> args -> new RegexpFunctions(args)::count;
      case REGEXP_INSTR -> args -> new RegexpFunctions(args)::position;
      case REGEXP_MATCH -> args -> new RegexpFunctions(args)::match;
      case REGEXP_MATCH_ROWS -> args -> new RegexpFunctions(args)::matches;
      case REGEXP_SPLIT_TO_ARRAY -> args -> new RegexpFunctions(args)::split;
      case STRING_TO_ARRAY -> args -> (row, out) -> SplitFunctions.split(args, row, out);
    };
  }

  private static RowFunction like(Arguments args, boolean ignoreCase) {
    IntFunction<LikePattern> patterns = patterns(args, escape -> new Like(escape, ignoreCase));
    Runnable cancellation = args.context()::checkCancelled;
    return (row, out) -> {
      LikePattern pattern = patterns.apply(row);
      boolean matches;
      if (ignoreCase) {
        byte[] lower =
            args.filledString(0, row).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
        matches = pattern.matches(lower, 0, lower.length, cancellation);
      } else {
        matches =
            pattern.matches(
                args.bytes(0), args.start(0, row), args.filledEnd(0, row), cancellation);
      }
      out.appendLong(matches ? 1 : 0);
    };
  }

  private static RowFunction similar(Arguments args) {
    IntFunction<Regex> patterns = patterns(args, Similar::new);
    Runnable cancellation = args.context()::checkCancelled;
    return (row, out) ->
        out.appendLong(
            patterns.apply(row).isFoundIn(args.filledString(0, row), cancellation) ? 1 : 0);
  }

  private static RowFunction similarSubstring(Arguments args) {
    IntFunction<Regex> patterns = patterns(args, Similar::new);
    Runnable cancellation = args.context()::checkCancelled;
    return (row, out) -> {
      String part =
          SimilarPattern.substring(patterns.apply(row), args.string(0, row), cancellation);
      out.appendStringOrNull(part);
    };
  }

  /** The compiled second argument of each row, with the escape character of the third. */
  private static <T> IntFunction<T> patterns(
      Arguments args, IntFunction<Preparation.OfText<T>> compilers) {
    if (args.count() > 2) {
      return row -> args.prepared(1, row, compilers.apply(escape(args, 2, row)));
    }
    Preparation.OfText<T> compiler = compilers.apply('\\');
    return row -> args.prepared(1, row, compiler);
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
      throw new DatabaseException(
          SqlState.INVALID_ESCAPE_SEQUENCE, "the escape '" + escape + "' is not one character");
    }
    return escape.isEmpty() ? -1 : escape.codePointAt(0);
  }
}
