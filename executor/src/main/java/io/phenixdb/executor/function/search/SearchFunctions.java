package io.phenixdb.executor.function.search;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.embedding.TextEmbedder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.QueryMode;
import io.phenixdb.storage.index.text.QueryText;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.TextScorer;
import io.phenixdb.storage.index.text.TsQueries;
import io.phenixdb.storage.index.text.TsQuery;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Functions of full-text search. */
public final class SearchFunctions {
  private static final int TEXTS = SearchFunction.BEFORE_TEXTS;
  private static final String WHOLE_ENGLISH = "english" + TextAnalyzer.WHOLE_WORDS;

  private SearchFunctions() {}

  /** How a function is computed. */
  public static RowFunction.Factory of(SearchFunction function) {
    return switch (function) {
      case MATCH_SCORE -> SearchFunctions::score;
      case EMBED -> SearchFunctions::embed;
      case EMBED_LATER -> SearchFunctions::embedLater;
      case TO_TSVECTOR -> TsVectorFunctions::ofText;
      case JSON_WORDS, JSON_WORDS_IN_LANGUAGE -> TsVectorFunctions::ofJsonStrings;
      case JSON_TO_TSVECTOR -> args -> TsVectorFunctions.ofJson(args, DataType.JSON);
      case JSONB_TO_TSVECTOR -> args -> TsVectorFunctions.ofJson(args, DataType.JSONB);
      case ARRAY_TO_TSVECTOR -> TsVectorFunctions::ofArray;
      case TSVECTOR_TO_ARRAY -> TsVectorFunctions::toArray;
      case TS_ENTRIES -> TsVectorFunctions::entries;
      case AS_TSVECTOR -> TsVectorFunctions::cast;
      case SETWEIGHT -> TsVectorFunctions::weighted;
      case STRIP -> TsVectorFunctions::stripped;
      case TS_DELETE, TS_DELETE_ALL -> TsVectorFunctions::without;
      case TS_FILTER -> TsVectorFunctions::filtered;
      case TS_JOINED -> TsVectorFunctions::joined;
      case TS_LENGTH -> TsVectorFunctions::length;
      case TO_TSQUERY -> args -> TsQueryFunctions.ofText(args, TsQueries::withOperators);
      case PLAINTO_TSQUERY -> args -> TsQueryFunctions.ofText(args, TsQueries::plain);
      case PHRASETO_TSQUERY -> args -> TsQueryFunctions.ofText(args, TsQueries::phrase);
      case WEBSEARCH_TO_TSQUERY -> args -> TsQueryFunctions.ofText(args, TsQueries::web);
      case AS_TSQUERY -> args -> TsQueryFunctions.unary(args, query -> query);
      case TSQUERY_NOT -> args -> TsQueryFunctions.unary(args, TsQuery::negated);
      case TS_EITHER -> args -> TsQueryFunctions.binary(args, TsQuery.Or::new);
      case TSQUERY_AND -> args -> TsQueryFunctions.binary(args, TsQuery.And::new);
      case TSQUERY_PHRASE -> TsQueryFunctions::phrase;
      case NUMNODE -> TsQueryFunctions::nodeCount;
      case TS_MATCHES -> args -> TsQueryFunctions.matches(args, "");
      case UNTYPED_MATCHES -> args -> TsQueryFunctions.untypedMatches(args, "", false);
      case STANDARD_MATCHES -> SearchFunctions::standardMatches;
      case TS_RANK -> args -> TsQueryFunctions.rank(args, false, false);
      case TS_RANK_CD -> args -> TsQueryFunctions.rank(args, false, true);
      case WEIGHTED_RANK -> args -> TsQueryFunctions.rank(args, true, false);
      case WEIGHTED_RANK_CD -> args -> TsQueryFunctions.rank(args, true, true);
      case TS_EXCERPT -> args -> Headlines.of(args, false);
      case TS_HEADLINE -> args -> Headlines.of(args, true);
    };
  }

  private static RowFunction embed(Arguments args) {
    TextEmbedder embedder = TextEmbedder.installed();
    return (row, out) -> {
      String text = args.string(0, row);
      if (text.chars().allMatch(letter -> letter <= ' ')) {
        out.appendNull();
      } else if (args.constant(0)) {
        Map<String, float[]> known = args.context().once(embedder, ConcurrentHashMap::new);
        out.appendVector(known.computeIfAbsent(text, embedder::embed), 0);
      } else {
        out.appendVector(embedder.embed(text), 0);
      }
    };
  }

  private static RowFunction embedLater(Arguments args) {
    RowFunction now = embed(args);
    return (row, out) -> {
      if (args.context().setting(SettingDefinition.EMBED_LATER).equals("on")) {
        out.appendNull();
      } else {
        now.apply(row, out);
      }
    };
  }

  private static RowFunction score(Arguments args) {
    int[] arrays =
        IntStream.range(TEXTS, args.count())
            .filter(i -> args.type(i).component() != null)
            .toArray();
    @Nullable String[] texts = new String[args.count() - TEXTS - arrays.length];
    // The arrays of tenants are the same in all rows.
    Map<Long, Optional<QueryText.Tenants>> tenants = new HashMap<>();
    return (row, out) -> {
      if (args.isNull(2, row)) {
        out.appendDouble(0);
        return;
      }
      for (int i = 0; i < texts.length; i++) {
        texts[i] = args.isNull(i + TEXTS, row) ? null : args.string(i + TEXTS, row);
      }
      QueryText query =
          new QueryText(
              QueryMode.valueOf(args.string(1, row)),
              args.string(2, row),
              args.longAt(3, row) != 0,
              args.isNull(4, row) ? "" : args.string(4, row),
              tenants
                  .computeIfAbsent(args.longAt(0, row), id -> tenants(id, args, arrays, row))
                  .orElse(null));
      TextScorer scorer = args.context().textQuery(args.longAt(0, row), query).scorer();
      out.appendDouble(scorer.score(texts));
    };
  }

  private static Optional<QueryText.Tenants> tenants(
      long indexId, Arguments args, int[] arrays, int row) {
    return Optional.ofNullable(
        args.context()
            .tenants(
                indexId,
                Arrays.stream(arrays)
                    .mapToObj(i ->
                        args.constant(i)
                            ? args.column(i)
                            : args.column(i).gather(new int[] {row}, 1))
                    .toList()));
  }

  private static RowFunction standardMatches(Arguments args) {
    DataType query = args.type(1);
    if (query.equals(DataType.TSQUERY)) {
      return TsQueryFunctions.matches(args, WHOLE_ENGLISH);
    } else if (!query.isCharacter() && !query.equals(DataType.NULL)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_FUNCTION,
          "STANDARD_MATCHES takes a text or a TSQUERY as its query, not " + query);
    }
    return TsQueryFunctions.untypedMatches(args, WHOLE_ENGLISH, true);
  }
}
