package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.text.Lexemes;
import io.phenixdb.storage.text.QueryMode;
import io.phenixdb.storage.text.QueryReader;
import io.phenixdb.storage.text.QueryWeights;
import io.phenixdb.storage.text.Snippet;
import io.phenixdb.storage.text.TextAnalyzer;
import io.phenixdb.storage.text.TextLanguage;
import io.phenixdb.storage.text.TextQuery;
import io.phenixdb.storage.text.TextScorer;
import io.phenixdb.storage.text.WordList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** PostgreSQL's functions of full-text search; the words of a text and queries are texts. */
final class PostgresTexts {
  private static final Pattern OPTION =
      Pattern.compile("\\s*(\\w+)\\s*=\\s*(?:\"([^\"]*)\"|([^,]*?))\\s*(?:,|$)");

  private PostgresTexts() {}

  /** Something that is made of a text and kept while the text stays the same. */
  private static final class Kept<T> {
    private final Function<String, T> make;
    private String text = "";
    private T value;

    Kept(Function<String, T> make) {
      this.make = make;
      this.value = make.apply(text);
    }

    T of(String wanted) {
      if (!wanted.equals(text)) {
        value = make.apply(wanted);
        text = wanted;
      }
      return value;
    }
  }

  private static Kept<TextAnalyzer> analyzers() {
    return new Kept<>(
        name -> (name.isEmpty() ? TextLanguage.ENGLISH : TextLanguage.of(name)).analyzer());
  }

  /** The language before the last argument, or none. */
  private static String language(Arguments args, int row) {
    return args.count() == 1 ? "" : args.string(0, row);
  }

  static RowFunction words(Arguments args) {
    Kept<TextAnalyzer> analyzers = analyzers();
    int text = args.count() - 1;
    return (row, out) ->
        out.appendString(
            WordList.of(analyzers.of(language(args, row)), args.string(text, row)).toString());
  }

  static RowFunction asWords(Arguments args) {
    return (row, out) -> out.appendString(WordList.read(args.string(0, row)).toString());
  }

  static RowFunction weighted(Arguments args) {
    return (row, out) ->
        out.appendString(
            WordList.read(args.string(0, row)).withClass(args.string(1, row)).toString());
  }

  static RowFunction joined(Arguments args) {
    return (row, out) ->
        out.appendString(
            WordList.read(args.string(0, row))
                .followedBy(WordList.read(args.string(1, row)))
                .toString());
  }

  static RowFunction asQuery(Arguments args) {
    return (row, out) -> out.appendString(Lexemes.of(read(args.string(0, row))));
  }

  static RowFunction either(Arguments args) {
    return (row, out) -> {
      List<TextQuery> both =
          Stream.of(read(args.string(0, row)), read(args.string(1, row)))
              .filter(query -> !query.equals(TextQuery.NOTHING))
              .toList();
      out.appendString(Lexemes.of(TextQuery.any(both)));
    };
  }

  static RowFunction.Factory query(QueryMode mode) {
    return args -> {
      Kept<TextAnalyzer> analyzers = analyzers();
      int text = args.count() - 1;
      return (row, out) ->
          out.appendString(
              Lexemes.of(
                  QueryReader.read(
                      mode, args.string(text, row), analyzers.of(language(args, row)))));
    };
  }

  private static TextQuery read(String query) {
    return QueryReader.read(QueryMode.LEXEMES, query, SIMPLE);
  }

  private static final TextAnalyzer SIMPLE = TextLanguage.SIMPLE.analyzer();

  private static Kept<TextScorer> scorers() {
    return new Kept<>(text -> {
      TextQuery query = read(text);
      return new TextScorer(query, SIMPLE, QueryWeights.plain(query));
    });
  }

  static RowFunction matches(Arguments args) {
    Kept<TextScorer> scorers = scorers();
    return (row, out) ->
        out.appendLong(scorers.of(args.string(1, row)).matchesLexemes(args.string(0, row)) ? 1 : 0);
  }

  static RowFunction rank(Arguments args) {
    Kept<TextScorer> scorers = scorers();
    return (row, out) ->
        out.appendDouble(scorers.of(args.string(1, row)).scoreOfLexemes(args.string(0, row)));
  }

  static RowFunction headline(Arguments args) {
    Kept<TextAnalyzer> analyzers = analyzers();
    Kept<TextQuery> queries = new Kept<>(PostgresTexts::read);
    Kept<Snippet> snippets = new Kept<>(PostgresTexts::snippet);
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
