package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.BIGINT;
import static io.phenixdb.storage.type.DataType.BOOLEAN;
import static io.phenixdb.storage.type.DataType.DOUBLE;
import static io.phenixdb.storage.type.DataType.VARCHAR;

/** Functions of full-text search. */
public enum SearchFunction implements ScalarFunction {
  /**
   * Arguments: the id of a full-text index, a {@link io.phenixdb.storage.text.QueryMode}, a query,
   * whether typing errors are passed over, synonyms, the texts of a row; 0 where they do not match,
   * NULLs being texts without words.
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
  TO_TSVECTOR(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR)),
  /** A query as {@link io.phenixdb.storage.text.QueryMode} has it; arguments as there. */
  TO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR)),
  PLAINTO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR)),
  PHRASETO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR)),
  WEBSEARCH_TO_TSQUERY(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR)),
  /** The words of a text with a class from A to D, by which {@link #TS_RANK} counts them. */
  SETWEIGHT(takes(VARCHAR, VARCHAR).gives(VARCHAR)),
  /** A cast to tsvector. */
  AS_TSVECTOR(takes(VARCHAR).gives(VARCHAR).named("$AS_TSVECTOR").hidden()),
  /** A cast to tsquery. */
  AS_TSQUERY(takes(VARCHAR).gives(VARCHAR).named("$AS_TSQUERY").hidden()),
  /** {@code ||} between the words of two texts. */
  TS_JOINED(takes(VARCHAR, VARCHAR).gives(VARCHAR).named("$TS_JOINED").hidden()),
  /** {@code ||} between two queries. */
  TS_EITHER(takes(VARCHAR, VARCHAR).gives(VARCHAR).named("$TS_EITHER").hidden()),
  /** {@code @@} between the words of a text and a query. */
  TS_MATCHES(takes(VARCHAR, VARCHAR).gives(BOOLEAN).named("$TS_MATCHES").hidden()),
  /** How well words fit a query. */
  TS_RANK(takes(VARCHAR, VARCHAR).gives(DOUBLE)),
  /**
   * Arguments: a language, which may be missing; a text; a query; options, which may be missing.
   */
  TS_HEADLINE(takes(VARCHAR, VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(VARCHAR));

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
