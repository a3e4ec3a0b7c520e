package io.phenixdb.executor.function.search;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.Preparation;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.function.json.JsonFunctions;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.StoredWords;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TsMatcher;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsQuery;
import io.phenixdb.storage.index.text.TsRanking;
import io.phenixdb.storage.index.text.WordList;
import io.phenixdb.storage.index.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Functions that make a {@code tsquery}, and that match and rank a {@code tsvector} by one. */
final class TsQueryFunctions {
  /** A first word with a position. */
  private static final Pattern POSITION = Pattern.compile("[^\\s:]*+:\\d");

  private TsQueryFunctions() {}

  /**
   * Reads a text as all of its words.
   *
   * @param operators whether a valid query with operators is read as such instead
   */
  private record AllWords(String configuration, boolean operators)
      implements Preparation.OfText<TsQuery> {
    @Override
    public TsQuery read(String text) {
      try {
        if (operators && text.chars().anyMatch(c -> "&|!<:".indexOf(c) >= 0)) {
          return TsQueries.read(text);
        }
      } catch (DatabaseException noQuery) {
        if (noQuery.state() != SqlState.SYNTAX_ERROR) {
          throw noQuery;
        }
      }
      return TsQueries.plain(text, TsVectorFunctions.analyzer(configuration));
    }
  }

  /** Arguments: a language, which may be missing; a text. */
  static RowFunction ofText(Arguments args, BiFunction<String, TextAnalyzer, TsQuery> parser) {
    IntFunction<TextAnalyzer> language = TsVectorFunctions.language(args, 1);
    return (row, out) ->
        out.appendString(
            parser.apply(args.string(args.count() - 1, row), language.apply(row)).text());
  }

  private static TsQuery query(Arguments args, int argument, int row) {
    return args.prepared(argument, row, TsQueries::read);
  }

  static RowFunction unary(Arguments args, UnaryOperator<TsQuery> operator) {
    return (row, out) -> out.appendString(operator.apply(query(args, 0, row)).text());
  }

  static RowFunction binary(Arguments args, BiFunction<TsQuery, TsQuery, TsQuery.Binary> operator) {
    return (row, out) ->
        out.appendString(
            TsQuery.simplified(operator.apply(query(args, 0, row), query(args, 1, row))).text());
  }

  /** Arguments: two queries [, their distance]. */
  static RowFunction phrase(Arguments args) {
    return (row, out) -> {
      int distance = args.count() > 2 ? TsQueries.requireDistance(args.intAt(2, row)) : 1;
      TsQuery.Follows phrase =
          new TsQuery.Follows(query(args, 0, row), query(args, 1, row), distance);
      out.appendString(TsQuery.simplified(phrase).text());
    };
  }

  static RowFunction nodeCount(Arguments args) {
    if (!args.type(0).equals(DataType.TSQUERY)) {
      return (row, out) -> out.appendLong(query(args, 0, row).nodeCount());
    }
    return (row, out) ->
        out.appendLong(nodeCount(args.bytes(0), args.start(0, row), args.end(0, row)));
  }

  /** In a stored query all words are in quotes, and each operator has one of four signs. */
  private static int nodeCount(byte[] key, int start, int end) {
    int count = 0;
    boolean quoted = false;
    for (int at = start; at < end; at++) {
      byte sign = key[at];
      if (sign == '\'') {
        count += quoted || (at > start && key[at - 1] == '\'') ? 0 : 1;
        quoted = !quoted;
      } else if (!quoted && (sign == '&' || sign == '|' || sign == '!' || sign == '<')) {
        count++;
      }
    }
    return count;
  }

  /** {@code @@} with a query, where a plain text has the words of a configuration. */
  static RowFunction matches(Arguments args, String configuration) {
    IntFunction<? extends Words> words =
        args.type(0).equals(DataType.TSVECTOR)
            ? TsVectorFunctions.stored(args, 0)
            : row -> wordsOf(args.string(0, row), configuration);
    return (row, out) ->
        out.appendLong(TsMatcher.matches(query(args, 1, row), words.apply(row)) ? 1 : 0);
  }

  private static WordList wordsOf(String document, String configuration) {
    return asWordList(document) instanceof WordList list
        ? list
        : WordList.of(TsVectorFunctions.analyzer(configuration), document);
  }

  /**
   * A {@code tsvector} column of an earlier release is a string, so its values tell what it is. All
   * words of such a value are in quotes, or all have positions. Returns null for any other text.
   */
  private static @Nullable WordList asWordList(String document) {
    if (!document.startsWith("'") && !POSITION.matcher(document).lookingAt()) {
      return null;
    }
    WordList list = WordList.readOrNull(document);
    return list != null && (list.isPlaced() || list.toString().equals(document)) ? list : null;
  }

  /**
   * {@code @@} of two strings: the first must have all words of the second. Columns of earlier
   * releases are the exceptions: a word list is followed by a query, and JSON by a path.
   *
   * @param operators whether a plain text may be followed by a query too, as in release 0.5.0
   */
  static RowFunction untypedMatches(Arguments args, String configuration, boolean operators) {
    RowFunction path = JsonFunctions.of(JsonFunction.JSON_PATH_MATCHED).open(args);
    AllWords all = new AllWords(configuration, operators);
    return (row, out) -> {
      String document = args.string(0, row);
      if (asWordList(document) instanceof WordList list) {
        out.appendLong(TsMatcher.matches(query(args, 1, row), list) ? 1 : 0);
      } else if (args.string(1, row).contains("$") && isJson(document)) {
        path.apply(row, out);
      } else {
        WordList words = WordList.of(TsVectorFunctions.analyzer(configuration), document);
        out.appendLong(TsMatcher.matches(args.prepared(1, row, all), words) ? 1 : 0);
      }
    };
  }

  private static boolean isJson(String text) {
    try {
      JsonText.validate(text);
      return true;
    } catch (DatabaseException noJson) {
      return false;
    }
  }

  /** Arguments: weights if {@code weighted}; words; query [; normalization]. */
  static RowFunction rank(Arguments args, boolean weighted, boolean coverDensity) {
    int first = weighted ? 1 : 0;
    IntFunction<StoredWords> stored = TsVectorFunctions.stored(args, first);
    Runnable cancellation = args.context()::checkCancelled;

    return (row, out) -> {
      TsRanking ranking =
          new TsRanking(
              weighted ? weights(args, row) : TsRanking.DEFAULT_WEIGHTS,
              args.count() > first + 2 ? args.intAt(first + 2, row) : 0,
              cancellation);
      Words words = stored.apply(row);
      TsQuery query = query(args, first + 1, row);
      out.appendDouble(
          (float) (coverDensity ? ranking.coverDensity(query, words) : ranking.rank(query, words)));
    };
  }

  /** A negative weight stands for the default. */
  private static List<Double> weights(Arguments args, int row) {
    ArrayColumn arrays = args.arrays(0);
    int start = arrays.offsets()[args.position(0, row)];
    List<Double> weights = new ArrayList<>(TsRanking.DEFAULT_WEIGHTS);
    if (arrays.offsets()[args.position(0, row) + 1] - start < weights.size()) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR, "a rank needs four weights, for D, C, B and A");
    }
    for (int i = 0; i < weights.size(); i++) {
      double weight = ((DoubleColumn) arrays.elements()).get(start + i);
      if (arrays.elements().isNull(start + i) || weight > 1 || Double.isNaN(weight)) {
        throw Errors.invalidArgument("the weights of a rank must be numbers from 0 to 1");
      }
      weights.set(i, weight < 0 ? weights.get(i) : weight);
    }
    return weights;
  }
}
