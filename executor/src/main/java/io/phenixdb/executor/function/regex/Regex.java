package io.phenixdb.executor.function.regex;

import com.google.re2j.Pattern;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.Function;

/**
 * A compiled regular expression. RE2/J matches it in time linear in the text and, as POSIX asks,
 * prefers the longest match unless a quantifier is non-greedy. A pattern with back references or
 * lookaround needs the backtracking matcher of {@code java.util.regex}, whose work is bounded.
 * Thread-safe.
 */
public final class Regex {
  private static final int MAX_PATTERN_LENGTH = 100_000;

  private final Function<CharSequence, RegexSearch.Engine> engines;
  private final boolean backtracks;

  private Regex(Function<CharSequence, RegexSearch.Engine> engines, boolean backtracks) {
    this.engines = engines;
    this.backtracks = backtracks;
  }

  /** Compiles a pattern with PostgreSQL's flag letters. */
  public static Regex compile(String pattern, String flags) {
    return compile(pattern, RegexOptions.DEFAULT.with(flags));
  }

  /**
   * Compiles a pattern.
   *
   * @throws DatabaseException 2201B if it is malformed, 22023 if it is too long
   */
  public static Regex compile(String pattern, RegexOptions options) {
    if (pattern.length() > MAX_PATTERN_LENGTH) {
      throw Errors.invalidArgument(
          "a regular expression of "
              + pattern.length()
              + " characters; the limit is "
              + MAX_PATTERN_LENGTH);
    }
    RegexTranslator.Translation translation = RegexTranslator.translate(pattern, options);
    try {
      return translation.backtracks() ? backtracking(translation) : linear(translation);
    } catch (com.google.re2j.PatternSyntaxException e) {
      throw invalid(pattern, e.getDescription());
    } catch (java.util.regex.PatternSyntaxException e) {
      throw invalid(pattern, e.getDescription());
    }
  }

  private static Regex linear(RegexTranslator.Translation translation) {
    RegexOptions options = translation.options();
    Pattern compiled =
        Pattern.compile(
            translation.pattern(),
            (options.ignoreCase() ? Pattern.CASE_INSENSITIVE : 0)
                | (options.dotAll() ? Pattern.DOTALL : 0)
                | (options.multiline() ? Pattern.MULTILINE : 0)
                | (translation.lazy() ? 0 : Pattern.LONGEST_MATCH));
    return new Regex(
        text -> {
          com.google.re2j.Matcher matcher = compiled.matcher(text);
          return new RegexSearch.Engine(
              matcher::find, matcher::start, matcher::end, matcher.groupCount());
        },
        false);
  }

  private static Regex backtracking(RegexTranslator.Translation translation) {
    RegexOptions options = translation.options();
    java.util.regex.Pattern compiled =
        java.util.regex.Pattern.compile(
            translation.pattern(),
            java.util.regex.Pattern.UNIX_LINES
                | java.util.regex.Pattern.UNICODE_CASE
                | (options.ignoreCase() ? java.util.regex.Pattern.CASE_INSENSITIVE : 0)
                | (options.dotAll() ? java.util.regex.Pattern.DOTALL : 0)
                | (options.multiline() ? java.util.regex.Pattern.MULTILINE : 0));
    return new Regex(
        text -> {
          java.util.regex.Matcher matcher = compiled.matcher(text).useTransparentBounds(true);
          return new RegexSearch.Engine(
              matcher::find, matcher::start, matcher::end, matcher.groupCount());
        },
        true);
  }

  /**
   * Begins a search of a text.
   *
   * @param cancellation throws when the statement is cancelled
   */
  public RegexSearch search(String text, Runnable cancellation) {
    Runnable check = backtracks ? new StepBudget(text.length(), cancellation) : cancellation;
    return new RegexSearch(text, engines.apply(new WatchedText(text, check)));
  }

  /** Whether the expression matches anywhere in a text. */
  public boolean isFoundIn(String text, Runnable cancellation) {
    return search(text, cancellation).next();
  }

  static DatabaseException invalid(String pattern, String reason) {
    return new DatabaseException(
        SqlState.INVALID_REGULAR_EXPRESSION,
        "'" + pattern + "' is no regular expression: " + reason);
  }
}
