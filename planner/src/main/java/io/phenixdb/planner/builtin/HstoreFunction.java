package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Parameters.TEXTS;
import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.BOOLEAN;
import static io.phenixdb.storage.type.DataType.HSTORE;
import static io.phenixdb.storage.type.DataType.JSON;
import static io.phenixdb.storage.type.DataType.JSONB;
import static io.phenixdb.storage.type.DataType.VARCHAR;

/** Functions and operators of HSTORE. */
public enum HstoreFunction implements ExtendedFunction {
  HSTORE_VALUE(takes(HSTORE, VARCHAR).gives(VARCHAR).nullable().named("->")),
  HSTORE_VALUES(takes(HSTORE, TEXTS).gives(TEXTS).named("->")),
  /** The pairs of the second operand replace those of the first. */
  HSTORE_CONCAT(takes(HSTORE, HSTORE).gives(HSTORE).named("||")),
  HSTORE_HAS_KEY(takes(HSTORE, VARCHAR).gives(BOOLEAN).named("?", "EXIST")),
  HSTORE_HAS_ALL(takes(HSTORE, TEXTS).gives(BOOLEAN).named("?&", "EXISTS_ALL")),
  HSTORE_HAS_ANY(takes(HSTORE, TEXTS).gives(BOOLEAN).named("?|", "EXISTS_ANY")),
  /** Whether a key has a value that is not NULL. */
  DEFINED(takes(HSTORE, VARCHAR).gives(BOOLEAN)),
  HSTORE_CONTAINS(takes(HSTORE, HSTORE).gives(BOOLEAN).named("@>")),
  HSTORE_CONTAINED(takes(HSTORE, HSTORE).gives(BOOLEAN).named("<@")),
  HSTORE_DELETE_KEY(takes(HSTORE, VARCHAR).gives(HSTORE).named("-", "DELETE")),
  HSTORE_DELETE_KEYS(takes(HSTORE, TEXTS).gives(HSTORE).named("-", "DELETE")),
  HSTORE_DELETE_PAIRS(takes(HSTORE, HSTORE).gives(HSTORE).named("-", "DELETE")),
  /** The pairs of some keys. */
  SLICE(takes(HSTORE, TEXTS).gives(HSTORE)),
  AKEYS(takes(HSTORE).gives(TEXTS)),
  AVALS(takes(HSTORE).gives(TEXTS)),
  /** Keys and values in turns. */
  HSTORE_TO_ARRAY(takes(HSTORE).gives(TEXTS)),
  HSTORE_TO_JSON(takes(HSTORE).gives(JSON)),
  HSTORE_TO_JSONB(takes(HSTORE).gives(JSONB)),
  HSTORE_OF_PAIR(takes(VARCHAR, VARCHAR).gives(HSTORE).nullable().seesNulls().named("HSTORE")),
  /** Arguments: keys and values in turns, or an array of each. */
  HSTORE_OF_ARRAYS(takes(TEXTS, TEXTS).requiring(1).gives(HSTORE).named("HSTORE"));

  private final Declaration declaration;

  HstoreFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
