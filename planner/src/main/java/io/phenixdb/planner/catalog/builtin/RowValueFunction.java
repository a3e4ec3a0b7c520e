package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.JSON;

/**
 * Functions of row values. The binder makes the calls of those without parameters, and gives them
 * their types.
 */
public enum RowValueFunction implements ExtendedFunction {
  /** Arguments: the fields, in the types that the call's row type has for them. */
  ROW(Declaration.operator().seesNulls().neverNull()),
  /** Arguments: a row, the position of a field from 0 as an INTEGER. */
  FIELD(Declaration.operator().nullable()),
  /** Whether a row is NULL or all of its fields are. */
  ROW_IS_NULL(Declaration.operator().seesNulls().neverNull()),
  /** Whether neither a row nor any of its fields is NULL. */
  ROW_IS_NOT_NULL(Declaration.operator().seesNulls().neverNull()),
  /** Arguments: a row [, whether its fields stand on separate lines]. */
  ROW_TO_JSON(takes(ANY, BOOLEAN).requiring(1).gives(JSON)),
  /**
   * Arguments: a NULL of the result's type; a value. Rows in the value take their fields by name,
   * and fields that they lack are NULL.
   */
  FIELDS_BY_NAME(takes(ANY, ANY).gives(ResultType.typeOf(0)).nullable().seesNulls().hidden()),
  /** Arguments: a row, which may be NULL; a JSON object whose members replace its fields. */
  JSON_POPULATE_RECORD(
      takes(ANY, JSON)
          .gives(ResultType.typeOf(0))
          .nullable()
          .seesNulls()
          .named("JSON_POPULATE_RECORD", "JSONB_POPULATE_RECORD")),
  /** The same for each object of a JSON array; an array of rows. */
  JSON_POPULATE_RECORDS(
      takes(ANY, JSON)
          .gives(ResultType.Derived.ARRAY_OF_FIRST)
          .nullable()
          .seesNulls()
          .named("JSON_POPULATE_RECORDS", "JSONB_POPULATE_RECORDS")
          .hidden());

  private final Declaration declaration;

  RowValueFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
