package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.planner.builtin.SearchFunction;
import io.phenixdb.planner.embedding.TextEmbedder;
import io.phenixdb.storage.text.QueryMode;
import io.phenixdb.storage.text.QueryText;
import io.phenixdb.storage.text.TextScorer;
import org.jspecify.annotations.Nullable;

/** Functions of full-text search. */
public final class SearchFunctions {
  private static final int TEXTS = SearchFunction.BEFORE_TEXTS;

  private SearchFunctions() {}

  /** How a function is computed. */
  public static RowFunction.Factory of(SearchFunction function) {
    return switch (function) {
      case MATCH_SCORE -> SearchFunctions::score;
      case EMBED -> SearchFunctions::embed;
      case EMBED_LATER -> SearchFunctions::embedLater;
      case TO_TSVECTOR -> PostgresTexts::words;
      case TO_TSQUERY -> PostgresTexts.query(QueryMode.OPERATORS);
      case PLAINTO_TSQUERY -> PostgresTexts.query(QueryMode.PLAIN);
      case PHRASETO_TSQUERY -> PostgresTexts.query(QueryMode.PHRASE);
      case WEBSEARCH_TO_TSQUERY -> PostgresTexts.query(QueryMode.WEB);
      case SETWEIGHT -> PostgresTexts::weighted;
      case AS_TSVECTOR -> PostgresTexts::asWords;
      case AS_TSQUERY -> PostgresTexts::asQuery;
      case TS_JOINED -> PostgresTexts::joined;
      case TS_EITHER -> PostgresTexts::either;
      case TS_MATCHES -> PostgresTexts::matches;
      case TS_RANK -> PostgresTexts::rank;
      case TS_HEADLINE -> PostgresTexts::headline;
    };
  }

  private static RowFunction embed(Arguments args) {
    TextEmbedder embedder = TextEmbedder.installed();
    return (row, out) -> {
      String text = args.string(0, row);
      if (text.chars().allMatch(letter -> letter <= ' ')) {
        out.appendNull();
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
    @Nullable String[] texts = new String[args.count() - TEXTS];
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
              args.isNull(4, row) ? "" : args.string(4, row));
      TextScorer scorer = args.context().textQuery(args.longAt(0, row), query).scorer();
      out.appendDouble(scorer.score(texts));
    };
  }
}
