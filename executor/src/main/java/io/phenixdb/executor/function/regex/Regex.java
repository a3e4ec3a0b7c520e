package io.phenixdb.executor.function.regex;

import com.google.re2j.Pattern;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A compiled regular expression. RE2/J matches it in time linear in the text and, as POSIX asks,
 * prefers the longest match unless a quantifier is non-greedy. A pattern with back references or
 * lookaround needs the backtracking matcher of {@code java.util.regex}, whose work is bounded. A
 * pattern that searches many texts is also compiled for the {@link BoundedBacktracker}, which is
 * several times quicker on short ASCII texts. Where these may choose another match than PostgreSQL,
 * {@link PreferredMatch} corrects them. Thread-safe.
 */
public final class Regex {
  private static final int MAX_PATTERN_LENGTH = 100_000;

  /** Compiling for ASCII texts costs about as much as this many searches. */
  static final int SEARCHES_BEFORE_COMPILING = 16;

  private final Function<CharSequence, RegexSearch.Engine> engines;

  /** The pattern in RE2/J; null if it needs the backtracking matcher. */
  private final @Nullable Pattern linear;

  /** Null if the libraries choose the same matches as PostgreSQL. */
  private final @Nullable MatchRules rules;

  private final AtomicInteger searches = new AtomicInteger();
  private volatile @Nullable AsciiProgram program;

  private Regex(
      Function<CharSequence, RegexSearch.Engine> engines,
      @Nullable Pattern linear,
      @Nullable MatchRules rules) {
    this.rules = rules;
    this.engines = engines;
    this.linear = linear;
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
          return new RegexSearch.LibraryEngine(
              matcher::find, matcher::start, matcher::end, matcher.groupCount());
        },
        compiled,
        rules(translation, source -> Pattern.compile(source, compiled.flags())::matches));
  }

  private static Regex backtracking(RegexTranslator.Translation translation) {
    int flags = translation.options().javaFlags();
    java.util.regex.Pattern compiled =
        java.util.regex.Pattern.compile(translation.watched(), flags);
    return new Regex(
        text -> {
          java.util.regex.Matcher matcher = compiled.matcher(text).useTransparentBounds(true);
          return new RegexSearch.LibraryEngine(
              matcher::find, matcher::start, matcher::end, matcher.groupCount());
        },
        null,
        rules(
            translation,
            source -> java.util.regex.Pattern.compile(source, flags).asMatchPredicate()));
  }

  private static @Nullable MatchRules rules(
      RegexTranslator.Translation translation, Function<String, Predicate<String>> library) {
    return RegexParser.parse(translation.pattern()) instanceof RegexNode tree
            && MatchRules.areNeeded(tree, !translation.backtracks() && !translation.lazy())
        ? new MatchRules(tree, translation.options(), library)
        : null;
  }

  /**
   * Begins a search of a text.
   *
   * @param cancellation throws when the statement is cancelled
   */
  public RegexSearch search(String text, Runnable cancellation) {
    RegexSearch.Engine library = library(text, cancellation);
    return new RegexSearch(
        text,
        rules == null
            ? library
            : new PreferredMatch(
                rules,
                library,
                new WatchedText(text, new StepBudget(text.length(), cancellation))));
  }

  /** Begins a search of which only the whole matches are read, and not their groups. */
  public RegexSearch searchWithoutGroups(String text, Runnable cancellation) {
    return linear != null && (linear.flags() & Pattern.LONGEST_MATCH) != 0
        ? new RegexSearch(text, library(text, cancellation))
        : search(text, cancellation);
  }

  private RegexSearch.Engine library(String text, Runnable cancellation) {
    AsciiProgram quick = program;
    if (quick != null && BoundedBacktracker.ascii(text) instanceof byte[] ascii) {
      return new BoundedBacktracker(quick, ascii);
    }
    if (linear != null
        && quick == null
        && searches.incrementAndGet() == SEARCHES_BEFORE_COMPILING) {
      program = AsciiCompiler.compile(linear);
    }
    Runnable check = linear == null ? new StepBudget(text.length(), cancellation) : cancellation;
    return engines.apply(new WatchedText(text, check));
  }

  /** Whether the expression matches anywhere in a text. */
  public boolean isFoundIn(String text, Runnable cancellation) {
    return new RegexSearch(text, library(text, cancellation)).next();
  }

  static DatabaseException invalid(String pattern, String reason) {
    return new DatabaseException(
        SqlState.INVALID_REGULAR_EXPRESSION,
        "'" + pattern + "' is no regular expression: " + reason);
  }
}
