package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.JSON;
import static io.phenixdb.storage.column.type.DataType.REAL;
import static io.phenixdb.storage.column.type.DataType.TSQUERY;
import static io.phenixdb.storage.column.type.DataType.TSVECTOR;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.array;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.runtime.protocol.WireName;
import java.util.List;

/** Functions of full-text search. */
public enum SearchFunction implements ScalarFunction {
  /**
   * Arguments: the id of a full-text index, a {@link io.phenixdb.storage.index.text.QueryMode}, a
   * query, whether typing errors are tolerated, synonyms, the texts of a row; 0 where they do not
   * match, NULLs being texts without words. Arrays of tenants may follow the texts: only the rows
   * of the tenants that are in all of them weigh the words.
   */
  MATCH_SCORE(
      takes(BIGINT, VARCHAR, VARCHAR, BOOLEAN, VARCHAR, VARCHAR)
          .repeating()
          .gives(DOUBLE)
          .neverNull()
          .seesNulls()
          .varying(Stability.STATEMENT)
          .named("$MATCH_SCORE")
          .hidden()),
  /** NULL for a text of blanks alone. */
  EMBED(takes(VARCHAR).gives(ResultType.Derived.EMBEDDING).nullable()),
  /**
   * For generated columns: NULL, and {@link #EMBED} in the session that fills them later. So the
   * column holds nothing else than the vector of its row's text.
   */
  EMBED_LATER(takes(VARCHAR).gives(ResultType.Derived.EMBEDDING).nullable()),
  /**
   * The words of a text with their positions. Arguments: a language, which may be missing; a text.
   */
  TO_TSVECTOR(takes(VARCHAR, VARCHAR).requiring(1).gives(TSVECTOR)),
  /** A query as {@link io.phenixdb.storage.index.text.QueryMode} has it; arguments as there. */
  TO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(TSQUERY)),
  PLAINTO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(TSQUERY)),
  PHRASETO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(TSQUERY)),
  WEBSEARCH_TO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(TSQUERY)),
  /** The same for the strings of a JSON value, without and with a language. */
  JSON_WORDS(takes(JSON).gives(TSVECTOR).named("TO_TSVECTOR").hidden()),
  JSON_WORDS_IN_LANGUAGE(takes(VARCHAR, JSON).gives(TSVECTOR).named("TO_TSVECTOR").hidden()),
  /** Arguments: a language, which may be missing; JSON; a JSON array of the kinds to index. */
  JSON_TO_TSVECTOR(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(TSVECTOR)),
  JSONB_TO_TSVECTOR(
      takes(VARCHAR, VARCHAR, VARCHAR)
          .requiring(2)
          .gives(TSVECTOR)
          .or(takes(DataType.JSONB, VARCHAR).gives(TSVECTOR))
          .or(takes(VARCHAR, DataType.JSONB, VARCHAR).gives(TSVECTOR))),
  /** Arguments: words, a class from A to D [, the words that get it]. */
  SETWEIGHT(takes(VARCHAR, VARCHAR, TEXTS).requiring(2).gives(TSVECTOR)),
  /** Words without their positions. */
  STRIP(takes(VARCHAR).gives(TSVECTOR)),
  /** Arguments: words, the one to remove. */
  TS_DELETE(takes(VARCHAR, VARCHAR).gives(TSVECTOR)),
  TS_DELETE_ALL(takes(VARCHAR, TEXTS).gives(TSVECTOR).named("TS_DELETE").hidden()),
  /** Arguments: words, the classes to keep. */
  TS_FILTER(takes(VARCHAR, TEXTS).gives(TSVECTOR)),
  TSVECTOR_TO_ARRAY(takes(VARCHAR).gives(TEXTS)),
  ARRAY_TO_TSVECTOR(takes(TEXTS).gives(TSVECTOR)),
  /** The rows of UNNEST of words. */
  TS_ENTRIES(
      takes(VARCHAR)
          .gives(
              array(
                  DataType.of(
                      RowType.of(
                          List.of(
                              new RowType.Field("lexeme", VARCHAR),
                              new RowType.Field("positions", array(DataType.SMALLINT)),
                              new RowType.Field("weights", TEXTS))))))
          .named("$TS_ENTRIES")
          .hidden()),
  /** LENGTH of words. */
  TS_LENGTH(takes(VARCHAR).gives(INTEGER).named("$TS_LENGTH").hidden()),
  /** A cast to tsvector. */
  AS_TSVECTOR(takes(VARCHAR).gives(TSVECTOR).named("$AS_TSVECTOR").hidden()),
  /** A cast to tsquery. */
  AS_TSQUERY(takes(VARCHAR).gives(TSQUERY).named("$AS_TSQUERY", "TSQUERY").hidden()),
  /** {@code ||} between the words of two texts. */
  TS_JOINED(takes(VARCHAR, VARCHAR).gives(TSVECTOR).named("$TS_JOINED").hidden()),
  /** {@code ||} between two queries. */
  TS_EITHER(takes(VARCHAR, VARCHAR).gives(TSQUERY).named("$TS_EITHER").hidden()),
  /** {@code &&} between two queries. */
  TSQUERY_AND(takes(VARCHAR, VARCHAR).gives(TSQUERY).hidden()),
  /** {@code !!} before a query. */
  TSQUERY_NOT(takes(VARCHAR).gives(TSQUERY).hidden()),
  /** {@code <->} between two queries, or another distance. */
  TSQUERY_PHRASE(takes(VARCHAR, VARCHAR, INTEGER).requiring(2).gives(TSQUERY)),
  /** The number of a query's words and operators. */
  NUMNODE(takes(VARCHAR).gives(INTEGER)),
  /** {@code @@} between the words of a text and a query. */
  TS_MATCHES(takes(VARCHAR, VARCHAR).gives(BOOLEAN).named("$TS_MATCHES").hidden()),
  /** {@code @@} between two strings: as above, or JSON and a path; the values decide. */
  UNTYPED_MATCHES(
      takes(VARCHAR, VARCHAR).gives(BOOLEAN).nullable().named("JSON_PATH_MATCHED").hidden()),
  /** How well words fit a query. Arguments: words, query [, normalization]. */
  TS_RANK(takes(VARCHAR, VARCHAR, INTEGER).requiring(2).gives(REAL)),
  /** The same by cover density. */
  TS_RANK_CD(takes(VARCHAR, VARCHAR, INTEGER).requiring(2).gives(REAL)),
  /** The same two with the weights of the classes D, C, B and A as first argument. */
  WEIGHTED_RANK(
      takes(array(DOUBLE), VARCHAR, VARCHAR, INTEGER)
          .requiring(3)
          .gives(REAL)
          .named("TS_RANK")
          .hidden()),
  WEIGHTED_RANK_CD(
      takes(array(DOUBLE), VARCHAR, VARCHAR, INTEGER)
          .requiring(3)
          .gives(REAL)
          .named("TS_RANK_CD")
          .hidden()),
  /**
   * Arguments: a language, which may be missing; a text; a query; options, which may be missing.
   */
  @WireName("POSTGRES_HEADLINE")
  TS_HEADLINE(takes(VARCHAR, VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(VARCHAR)),
  /** Takes the arguments of TS_HEADLINE, and returns MaxWords words around the first match. */
  @WireName("TS_HEADLINE")
  TS_EXCERPT(takes(VARCHAR, VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(VARCHAR)),
  /** {@code @@} of a plain text, in which a word with an apostrophe has no parts. */
  STANDARD_MATCHES(takes(VARCHAR, ANY).gives(BOOLEAN).nullable());

  /** Arguments of {@link #MATCH_SCORE} before the texts. */
  public static final int BEFORE_TEXTS = 5;

  /** The id of no index: the planner puts the right one in its place. */
  public static final int NO_INDEX = 0;

  private final Declaration declaration;

  SearchFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
