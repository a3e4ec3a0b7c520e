package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;
import static io.phenixdb.storage.column.type.DataType.array;

/** Texts against patterns: LIKE, regular expressions, and what splits a text by them. */
public enum PatternFunction implements ScalarFunction {
  /** Arguments: text, pattern [, escape]. */
  LIKE(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(BOOLEAN).hidden()),
  ILIKE(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(BOOLEAN).hidden()),
  SIMILAR_TO(
      takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(BOOLEAN).named("SIMILAR TO").hidden()),
  /** Arguments: text, pattern of SIMILAR TO, escape; the part that the pattern marks. */
  SUBSTRING_SIMILAR(takes(VARCHAR, VARCHAR, VARCHAR).gives(VARCHAR).nullable().hidden()),
  /**
   * Arguments: pattern of LIKE, its escape; the pattern with a backslash as its escape. Dumps of
   * PostgreSQL have it.
   */
  LIKE_ESCAPE(takes(VARCHAR, VARCHAR).gives(VARCHAR).hidden()),
  /**
   * Arguments: pattern of SIMILAR TO [, escape]; its regular expression. Dumps of PostgreSQL have
   * it.
   */
  SIMILAR_TO_ESCAPE(takes(VARCHAR, VARCHAR).requiring(1).gives(VARCHAR).hidden()),
  /**
   * Arguments: text, ARRAY of patterns, the operator between them (LIKE, ILIKE, SIMILAR TO, ~ or
   * ~*, perhaps behind NOT), whether all have to hold.
   */
  MATCHES_PATTERNS(takes(VARCHAR, TEXTS, VARCHAR, BOOLEAN).gives(BOOLEAN).nullable().hidden()),
  /** POSIX regular expression match. */
  REGEXP_LIKE(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(BOOLEAN)),
  /** Arguments: text, pattern, replacement, then flags, or start [, occurrence [, flags]]. */
  REGEXP_REPLACE(
      takes(VARCHAR, VARCHAR, VARCHAR, VARCHAR)
          .requiring(3)
          .gives(VARCHAR)
          .or(
              takes(VARCHAR, VARCHAR, VARCHAR, INTEGER, INTEGER, VARCHAR)
                  .requiring(4)
                  .gives(VARCHAR))),
  /** {@link #REGEXP_REPLACE} in which {@code $1} stands for a group too, for stored definitions. */
  REGEXP_REPLACE_DOLLARS(
      takes(VARCHAR, VARCHAR, VARCHAR, VARCHAR)
          .requiring(3)
          .gives(VARCHAR)
          .or(
              takes(VARCHAR, VARCHAR, VARCHAR, INTEGER, INTEGER, VARCHAR)
                  .requiring(4)
                  .gives(VARCHAR))
          .hidden()),
  /** Arguments: text, pattern, start, occurrence, flags, group; NULL without a match. */
  REGEXP_SUBSTR(
      takes(VARCHAR, VARCHAR, INTEGER, INTEGER, VARCHAR, INTEGER)
          .requiring(2)
          .gives(VARCHAR)
          .nullable()),
  /** Arguments: text, pattern, start, flags. */
  REGEXP_COUNT(takes(VARCHAR, VARCHAR, INTEGER, VARCHAR).requiring(2).gives(INTEGER)),
  /** Arguments: text, pattern, start, occurrence, 1 for its end, flags, group; or 0. */
  REGEXP_INSTR(
      takes(VARCHAR, VARCHAR, INTEGER, INTEGER, INTEGER, VARCHAR, INTEGER)
          .requiring(2)
          .gives(INTEGER)),
  /** Arguments: text, pattern [, flags]; the groups of the first match, or the match. */
  REGEXP_MATCH(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(TEXTS).nullable()),
  /** The same for each match with the flag g, as ARRAY of ARRAY; empty without a match. */
  REGEXP_MATCH_ROWS(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(array(TEXTS)).hidden()),
  /** Arguments: text, pattern [, flags]. */
  REGEXP_SPLIT_TO_ARRAY(takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(TEXTS).nullable()),
  /** Arguments: text, delimiter [, text of NULL]. Without a delimiter, characters. */
  STRING_TO_ARRAY(
      takes(VARCHAR, VARCHAR, VARCHAR).requiring(2).gives(TEXTS).nullable().seesNulls());

  private final Declaration declaration;

  PatternFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
