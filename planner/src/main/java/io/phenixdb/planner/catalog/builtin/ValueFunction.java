package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.bound;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.storage.column.type.DataType;

/** Functions of values of any type. */
public enum ValueFunction implements ScalarFunction {
  GREATEST(bound().seesNulls()),
  LEAST(bound().seesNulls()),
  /** The name of the argument's type. */
  PG_TYPEOF(takes(ANY).gives(VARCHAR).seesNulls()),
  /** How many arguments are NULL. */
  NUM_NULLS(takes(ANY).repeating().gives(INTEGER).seesNulls()),
  /** How many arguments are not NULL. */
  NUM_NONNULLS(takes(ANY).repeating().gives(INTEGER).seesNulls()),

  /** A value as the PostgreSQL port writes it. */
  POSTGRES_TEXT(takes(ANY).gives(VARCHAR).hidden()),

  /** The text of a value in the standard notation: {@code 100.0}, {@code [a,b]}. */
  STANDARD_TEXT(takes(ANY).gives(VARCHAR)),
  /** An array with that text of each element. The binder gives the result its dimensions. */
  STANDARD_ELEMENTS(takes(ANY).gives(DataType.array(VARCHAR)).named("$STANDARD_ELEMENTS").hidden()),
  /** Arguments: a modulus, then the key of a row; the remainder that chooses its hash partition. */
  PARTITION_REMAINDER(takes(ANY, ANY).repeating().gives(INTEGER).seesNulls().hidden()),
  /** The same in two steps: the hash of one value, and the remainder for a modulus and hashes. */
  PARTITION_HASH(takes(ANY).gives(DataType.BIGINT).hidden()),
  PARTITION_HASH_REMAINDER(
      takes(INTEGER, DataType.BIGINT).repeating().gives(INTEGER).seesNulls().hidden()),
  /** Arguments: the alias of an element table or an empty text, then a key; its identifier. */
  ELEMENT_ID(takes(ANY, ANY).repeating().gives(VARCHAR).named("$ELEMENT_ID").hidden()),

  /** Argument: a number of bytes. */
  PG_SIZE_PRETTY(takes(BIGINT).gives(VARCHAR)),
  /**
   * Arguments: a value, the name of its domain, then conditions, each followed by the name of its
   * check or by an empty text for NOT NULL; the value, 23514 or 23502.
   */
  DOMAIN_VALUE(
      takes(ANY, ANY).repeating().gives(typeOf(0)).seesNulls().named("$DOMAIN_VALUE").hidden()),
  /**
   * Arguments: an array or a row, and an expression over {@link #PART} that may fail; the first
   * one.
   */
  CHECKED_PARTS(takes(ANY, ANY).gives(typeOf(0)).seesNulls().named("$CHECKED_PARTS").hidden()),
  /**
   * Arguments: a subquery, the name of the working table that it reads, then the columns of that
   * table's one row; the subquery's value for each row.
   */
  PER_ROW(Declaration.operator().seesNulls().varying(Stability.ROW)),
  /** Within {@link #CHECKED_PARTS}: each element of the array, or the row unless it is NULL. */
  PART(Declaration.operator().seesNulls().varying(Stability.ROW)),
  /** Arguments: a value, and an expression that reads it as {@link #LET_VALUE}; the second one. */
  LET(Declaration.operator().seesNulls().varying(Stability.CALL)),
  /** The first argument of the innermost {@link #LET}, which is computed once for each row. */
  LET_VALUE(Declaration.operator().seesNulls().varying(Stability.CALL));

  private final Declaration declaration;

  ValueFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
