package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

/** Functions of the SQL standard, of JDBC's escapes and of Calcite that PostgreSQL 15 lacks. */
public enum StandardFunction implements ExtendedFunction {
  SOUNDEX(takes(VARCHAR).gives(VARCHAR)),
  /** At how many of the four places the SOUNDEX codes of two texts agree. */
  DIFFERENCE(takes(VARCHAR, VARCHAR).gives(INTEGER)),
  /** In hexadecimal digits. */
  SHA1(takes(VARCHAR).gives(VARCHAR)),
  SHA1_OF_BYTES(takes(VARBINARY).gives(VARCHAR).named("SHA1")),
  BITCOUNT(takes(BIGINT).gives(BIGINT)),
  BITCOUNT_OF_BYTES(takes(VARBINARY).gives(BIGINT).named("BITCOUNT", "BIT_COUNT")),
  SPACE(takes(INTEGER).gives(VARCHAR)),
  /** Empty. */
  CURRENT_PATH(takes().gives(VARCHAR)),
  COTH(takes(DOUBLE).gives(DOUBLE)),
  CSC(takes(DOUBLE).gives(DOUBLE)),
  CSCH(takes(DOUBLE).gives(DOUBLE)),
  SEC(takes(DOUBLE).gives(DOUBLE)),
  SECH(takes(DOUBLE).gives(DOUBLE)),
  /** Arguments: [seed]; from 0 to below 1. The rows of a call with a seed get a fixed sequence. */
  RAND(takes(INTEGER).requiring(0).gives(DOUBLE).varying(Stability.CALL)),
  /** Arguments: [seed,] bound; from 0 to below the bound. */
  RAND_INTEGER(takes(INTEGER, INTEGER).requiring(1).gives(INTEGER).varying(Stability.CALL)),
  DAYNAME(takes(TIMESTAMP).gives(VARCHAR)),
  MONTHNAME(takes(TIMESTAMP).gives(VARCHAR)),
  /** {@code CEIL(value TO field)}. Arguments: field name, a date, time or timestamp. */
  DATE_CEIL(takes(VARCHAR, ANY).gives(ResultType.typeOf(1)).varying(Stability.SESSION).hidden()),
  /** {@code text IS JSON kind}. Arguments: text, one of VALUE, OBJECT, ARRAY and SCALAR. */
  IS_JSON(takes(VARCHAR, VARCHAR).gives(BOOLEAN).hidden()),
  /**
   * JSON_VALUE with its clauses. Arguments: text, path, then for ON EMPTY and for ON ERROR one of
   * NULL, ERROR and DEFAULT, and the default. The call and the defaults have the RETURNING type.
   */
  JSON_VALUE_CLAUSES(
      takes(VARCHAR, VARCHAR, VARCHAR, ANY, VARCHAR, ANY)
          .gives(ResultType.typeOf(3))
          .nullable()
          .seesNulls()
          .hidden()),
  /**
   * JSON_QUERY with its clauses. Arguments: text, path, one of WITHOUT_ARRAY,
   * WITH_CONDITIONAL_ARRAY and WITH_UNCONDITIONAL_ARRAY, then for ON EMPTY and for ON ERROR one of
   * NULL, ERROR, EMPTY_ARRAY and EMPTY_OBJECT.
   */
  JSON_QUERY_CLAUSES(
      takes(VARCHAR, VARCHAR, VARCHAR, VARCHAR, VARCHAR).gives(VARCHAR).nullable().hidden()),
  /** JSON_EXISTS. Arguments: text, path, for ON ERROR one of FALSE, TRUE, UNKNOWN and ERROR. */
  JSON_EXISTS_CLAUSES(takes(VARCHAR, VARCHAR, VARCHAR).gives(BOOLEAN).nullable().hidden()),
  /** These take a text, and give NULL for one that is no JSON. */
  JSON_DEPTH(takes(VARCHAR).gives(INTEGER).nullable()),
  /** Arguments: text [, path]; the members or elements, or 1 for a scalar. */
  JSON_LENGTH(takes(VARCHAR, VARCHAR).requiring(1).gives(INTEGER).nullable()),
  JSON_TYPE(takes(VARCHAR).gives(VARCHAR).nullable()),
  JSON_STORAGE_SIZE(takes(VARCHAR).gives(INTEGER).nullable()),
  JSON_INDENTED(takes(VARCHAR).gives(VARCHAR).nullable().named("JSON_PRETTY")),
  /** Arguments: text, the paths of the values to remove. */
  JSON_WITHOUT(takes(VARCHAR, VARCHAR).repeating().gives(VARCHAR).nullable().named("JSON_REMOVE"));

  private final Declaration declaration;

  StandardFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
