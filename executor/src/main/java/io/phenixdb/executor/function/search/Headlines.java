package io.phenixdb.executor.function.search;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.LastValue;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.text.IndexQueries;
import io.phenixdb.storage.text.Snippet;
import io.phenixdb.storage.text.TextAnalyzer;
import io.phenixdb.storage.text.TextLanguage;
import io.phenixdb.storage.text.TextQuery;
import io.phenixdb.storage.text.TsQueries;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code ts_headline}. */
final class Headlines {
  private static final Pattern OPTION =
      Pattern.compile("\\s*(\\w+)\\s*=\\s*(?:\"([^\"]*)\"|([^,]*?))\\s*(?:,|$)");

  private Headlines() {}

  static RowFunction of(Arguments args) {
    LastValue<String, TextAnalyzer> analyzers = TsVectorFunctions.analyzers();
    LastValue<String, TextQuery> queries =
        new LastValue<>(text -> IndexQueries.of(TsQueries.read(text)));
    LastValue<String, Snippet> snippets = new LastValue<>(Headlines::snippet);
    return (row, out) -> {
      boolean named =
          args.count() == 4 || (args.count() == 3 && TextLanguage.isOne(args.string(0, row)));
      int text = named ? 1 : 0;
      String options = args.count() > text + 2 ? args.string(text + 2, row) : "";
      out.appendString(
          snippets
              .of(options)
              .of(
                  queries.of(args.string(text + 1, row)),
                  analyzers.of(named ? args.string(0, row) : ""),
                  args.string(text, row)));
    };
  }

  /** {@code StartSel=<i>, StopSel=</i>, MaxWords=20}. */
  private static Snippet snippet(String options) {
    Snippet snippet = Snippet.DEFAULT;
    Matcher option = OPTION.matcher(options);
    int at = 0;
    while (at < options.length() && option.region(at, options.length()).lookingAt()) {
      String value = option.group(2) == null ? option.group(3) : option.group(2);
      snippet = with(snippet, option.group(1), value);
      at = option.end();
    }
    if (at < options.length()) {
      throw unknown(options.substring(at));
    }
    return snippet;
  }

  private static Snippet with(Snippet snippet, String name, String value) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "startsel" -> new Snippet(value, snippet.stop(), snippet.mostWords());
      case "stopsel" -> new Snippet(snippet.start(), value, snippet.mostWords());
      case "maxwords" -> {
        if (!value.matches("[1-9][0-9]{0,8}")) {
          throw unknown(name + "=" + value);
        }
        yield new Snippet(snippet.start(), snippet.stop(), Integer.parseInt(value));
      }
      case "minwords", "shortword" -> snippet; // a piece is as long as it may be
      case "highlightall" ->
          value.matches("(?i)true|on|1|yes")
              ? new Snippet(snippet.start(), snippet.stop(), Integer.MAX_VALUE)
              : snippet;
      default -> throw unknown(name);
    };
  }

  private static DatabaseException unknown(String option) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT,
        "ts_headline does not take \""
            + option
            + "\"; it takes StartSel, StopSel, MaxWords and HighlightAll");
  }
}
