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
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TsMatcher;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsQuery;
import io.phenixdb.storage.index.text.TsRanking;
import io.phenixdb.storage.index.text.WordList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Functions that make a {@code tsquery}, and that match and rank a {@code tsvector} by one. */
final class TsQueryFunctions {
  /** A first word with a position. */
  private static final Pattern POSITION = Pattern.compile("[^\\s:]*+:\\d");

  private TsQueryFunctions() {}

  /** Reads a text as a query with operators if it is one, and otherwise as all of its words. */
  private record QueryOrWords(String configuration) implements Preparation.OfText<TsQuery> {
    @Override
    public TsQuery read(String text) {
      try {
        if (text.chars().anyMatch(c -> "&|!<:".indexOf(c) >= 0)) {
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
      binary(args, (left, right) -> new TsQuery.Follows(left, right, distance)).apply(row, out);
    };
  }

  static RowFunction nodeCount(Arguments args) {
    return (row, out) -> out.appendLong(query(args, 0, row).nodeCount());
  }

  /** {@code @@}, where a plain text has the words of a configuration. */
  static RowFunction matches(Arguments args, String configuration) {

    return (row, out) -> {
      String document = args.string(0, row);
      WordList words =
          isWordList(document)
              ? WordList.read(document)
              : WordList.of(TsVectorFunctions.analyzer(configuration), document);
      out.appendLong(TsMatcher.matches(query(args, 1, row), words) ? 1 : 0);
    };
  }

  /** A {@code tsvector} column of an earlier release is a string, so its values tell what it is. */
  private static boolean isWordList(String document) {
    return document.isEmpty() || document.startsWith("'") || POSITION.matcher(document).lookingAt();
  }

  /**
   * {@code @@} of two strings. Their values tell what is meant: a JSON path has a {@code $}, and a
   * query has operators or follows a word list. Otherwise the text must have all of the words.
   */
  static RowFunction untypedMatches(Arguments args, String configuration) {
    RowFunction query = matches(args, configuration);
    RowFunction path = JsonFunctions.of(JsonFunction.JSON_PATH_MATCHED).open(args);

    return (row, out) -> {
      String document = args.string(0, row);
      String wanted = args.string(1, row);
      if (!isWordList(document) && wanted.contains("$")) {
        JsonText.validate(document);
        path.apply(row, out);
      } else if (isWordList(document) && !document.isEmpty()) {
        query.apply(row, out);
      } else {
        TsQuery all = args.prepared(1, row, new QueryOrWords(configuration));
        out.appendLong(
            TsMatcher.matches(all, WordList.of(TsVectorFunctions.analyzer(configuration), document))
                ? 1
                : 0);
      }
    };
  }

  /** Arguments: weights if {@code weighted}; words; query [; normalization]. */
  static RowFunction rank(Arguments args, boolean weighted, boolean coverDensity) {
    int first = weighted ? 1 : 0;

    return (row, out) -> {
      TsRanking ranking =
          new TsRanking(
              weighted ? weights(args, row) : TsRanking.DEFAULT_WEIGHTS,
              args.count() > first + 2 ? args.intAt(first + 2, row) : 0,
              args.context()::checkCancelled);
      WordList words = WordList.read(args.string(first, row));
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
