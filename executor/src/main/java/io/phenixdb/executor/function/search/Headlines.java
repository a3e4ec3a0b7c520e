package io.phenixdb.executor.function.search;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.LastValue;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.IndexQueries;
import io.phenixdb.storage.index.text.Snippet;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextLanguage;
import io.phenixdb.storage.index.text.TextQuery;
import io.phenixdb.storage.index.text.TsQueries;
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
      Pattern.compile("\\s*(\\w+)\\s*=\\s*(?:\"([^\"]*)\"|([^,]*?))\\s*(?:,|$)");

  /** MinWords and ShortWord have no effect, since a piece is as long as it may be. */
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

  private Headlines() {}

  /** The options of a call. */
  private record Options(Snippet snippet, int fragments, String delimiter) {}

  static RowFunction of(Arguments args) {
    LastValue<String, TextAnalyzer> analyzers = TsVectorFunctions.analyzers();
    LastValue<String, TextQuery> queries =
        new LastValue<>(text -> IndexQueries.of(TsQueries.read(text)));
    LastValue<String, Options> parsed = new LastValue<>(Headlines::options);
    return (row, out) -> {
      boolean named =
          args.count() == 4 || (args.count() == 3 && TextLanguage.isOne(args.string(0, row)));
      int text = named ? 1 : 0;
      Options options = parsed.of(args.count() > text + 2 ? args.string(text + 2, row) : "");
      List<String> pieces =
          options
              .snippet()
              .pieces(
                  queries.of(args.string(text + 1, row)),
                  analyzers.of(named ? args.string(0, row) : ""),
                  args.string(text, row),
                  options.fragments());
      out.appendString(String.join(options.delimiter(), pieces));
    };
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
          option.group(2) == null ? option.group(3) : option.group(2));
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
        given.getOrDefault("fragmentdelimiter", " ... "));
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
            + "\"; it takes StartSel, StopSel, MaxWords, MaxFragments, FragmentDelimiter and HighlightAll");
  }
}
