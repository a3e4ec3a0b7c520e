package io.phenixdb.executor.function.search;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.IndexQueries;
import io.phenixdb.storage.index.text.Snippet;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code ts_headline}. */
final class Headlines {
  private static final Pattern OPTION =
      Pattern.compile(
          "\\s*(\\w+)\\s*=\\s*(?:([\"'])((?:(?!\\2).|\\2\\2)*+)\\2|([^,]*?))\\s*(?:,|$)",
          Pattern.DOTALL);

  /** In TS_EXCERPT, MinWords and ShortWord have no effect: an excerpt is as long as it may be. */
  private static final Set<String> NAMES =
      Set.of(
          "startsel",
          "stopsel",
          "maxwords",
          "minwords",
          "shortword",
          "highlightall",
          "maxfragments",
          "fragmentdelimiter");

  private static final int DEFAULT_MIN_WORDS = 15;
  private static final int DEFAULT_SHORT_WORD = 3;

  private static final Options DEFAULTS = options("");

  private Headlines() {}

  /** The options of a call. */
  private record Options(
      Snippet snippet, int fragments, String delimiter, int minWords, int shortWord) {}

  /** The function; {@code byCovers} chooses {@link Excerpts} instead of {@link Snippet}. */
  static RowFunction of(Arguments args, boolean byCovers) {

    return (row, out) -> {
      boolean named =
          args.count() == 4
              || (args.count() == 3
                  && (args.type(2).equals(DataType.TSQUERY)
                      || TextLanguage.isOne(TextAnalyzer.languageOf(args.string(0, row)))));
      int text = named ? 1 : 0;
      Options options =
          args.count() > text + 2 ? args.prepared(text + 2, row, Headlines::options) : DEFAULTS;
      TsQuery query = args.prepared(text + 1, row, TsQueries::read);
      TextAnalyzer analyzer =
          named
              ? args.prepared(0, row, TsVectorFunctions::analyzer)
              : TsVectorFunctions.analyzer("");
      String document = args.string(text, row);
      List<String> pieces =
          byCovers && options.snippet().mostWords() != Integer.MAX_VALUE
              ? excerpts(
                  new HeadlineText(document, analyzer, query, options.shortWord()), options, args)
              : options
                  .snippet()
                  .pieces(IndexQueries.of(query), analyzer, document, options.fragments());
      out.appendString(String.join(options.delimiter(), pieces));
    };
  }

  private static List<String> excerpts(HeadlineText text, Options options, Arguments args) {
    Snippet snippet = options.snippet();
    Excerpts excerpts =
        new Excerpts(text, options.minWords(), snippet.mostWords(), args.context()::checkCancelled);
    if (options.fragments() == 0) {
      return List.of(text.marked(excerpts.best(), snippet.start(), snippet.stop()));
    }
    return excerpts.fragments(options.fragments()).stream()
        .map(span -> text.marked(span, snippet.start(), snippet.stop()))
        .toList();
  }

  /** {@code StartSel=<i>, StopSel=</i>, MaxWords=20}. */
  private static Options options(String text) {
    Map<String, String> given = new HashMap<>();
    Matcher option = OPTION.matcher(text);
    for (int at = 0; at < text.length(); at = option.end()) {
      if (!option.region(at, text.length()).lookingAt()) {
        throw unknown(text.substring(at));
      }
      if (!NAMES.contains(option.group(1).toLowerCase(Locale.ROOT))) {
        throw unknown(option.group(1));
      }
      given.put(
          option.group(1).toLowerCase(Locale.ROOT),
          option.group(2) instanceof String quote
              ? option.group(3).replace(quote + quote, quote)
              : option.group(4));
    }
    boolean all = given.getOrDefault("highlightall", "").matches("(?i)true|on|1|yes");
    Snippet usual = Snippet.DEFAULT;
    int words = number(given, "maxwords", usual.mostWords(), 1);
    return new Options(
        new Snippet(
            given.getOrDefault("startsel", usual.start()),
            given.getOrDefault("stopsel", usual.stop()),
            all ? Integer.MAX_VALUE : words),
        number(given, "maxfragments", 0, 0),
        given.getOrDefault("fragmentdelimiter", " ... "),
        Math.clamp(number(given, "minwords", DEFAULT_MIN_WORDS, 0), 1, words),
        number(given, "shortword", DEFAULT_SHORT_WORD, 0));
  }

  private static int number(Map<String, String> given, String name, int otherwise, int least) {
    String value = given.getOrDefault(name, Integer.toString(otherwise));
    if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) < least) {
      throw unknown(name + "=" + value);
    }
    return Integer.parseInt(value);
  }

  private static DatabaseException unknown(String option) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        "ts_headline does not take \""
            + option
            + "\"; it takes StartSel, StopSel, MinWords, MaxWords, ShortWord, MaxFragments, FragmentDelimiter and HighlightAll");
  }
}
