package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.NUMBER;
import static io.phenixdb.planner.catalog.builtin.Parameters.WHOLE;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.Derived.QUOTIENT;
import static io.phenixdb.planner.catalog.builtin.ResultType.Derived.WIDEST;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.MAX_DECIMAL_PRECISION;
import static io.phenixdb.storage.column.type.DataType.decimal;

/** Functions of numbers that are not of DOUBLE alone. */
public enum NumberFunction implements ScalarFunction {
  SIGN(takes(NUMBER).gives(typeOf(0))),
  /** Arguments: number [, digits as INTEGER]. */
  ROUND(takes(NUMBER, INTEGER).requiring(1).gives(ResultType.Derived.ROUNDED)),
  /** Arguments: number [, digits as INTEGER]. */
  TRUNCATE(
      takes(NUMBER, INTEGER)
          .requiring(1)
          .gives(ResultType.Derived.ROUNDED)
          .named("TRUNCATE", "TRUNC")),
  FLOOR(takes(NUMBER).gives(ResultType.Derived.ROUNDED)),
  CEIL(takes(NUMBER).gives(ResultType.Derived.ROUNDED).named("CEIL", "CEILING")),
  PI(takes().gives(DOUBLE)),
  BIT_AND(takes(WHOLE, WHOLE).gives(WIDEST).named("BITAND").hidden()),
  BIT_OR(takes(WHOLE, WHOLE).gives(WIDEST).named("BITOR").hidden()),
  BIT_XOR(takes(WHOLE, WHOLE).gives(WIDEST).named("BITXOR").hidden()),
  BIT_NOT(takes(WHOLE).gives(typeOf(0)).named("BITNOT").hidden()),
  SHIFT_LEFT(takes(WHOLE, WHOLE).gives(typeOf(0)).named("LEFTSHIFT").hidden()),
  SHIFT_RIGHT(takes(WHOLE, WHOLE).gives(typeOf(0)).named("RIGHTSHIFT").hidden()),
  /** The quotient without its fraction. */
  INTEGER_QUOTIENT(takes(NUMBER, NUMBER).gives(QUOTIENT).named("DIV")),
  GCD(takes(BIGINT, BIGINT).gives(BIGINT)),
  LCM(takes(BIGINT, BIGINT).gives(BIGINT)),
  FACTORIAL(takes(BIGINT).gives(decimal(MAX_DECIMAL_PRECISION, 0))),
  /** Arguments: value, lower bound, upper bound, number of buckets. */
  WIDTH_BUCKET(takes(DOUBLE, DOUBLE, DOUBLE, INTEGER).gives(INTEGER)),
  /** Between 0 (inclusive) and 1; a new value for each row. */
  RANDOM(takes().gives(DOUBLE).varying(Stability.CALL)),
  /** Arguments: a number, a seed; between 0 (inclusive) and 1, always the same for the same. */
  SEEDED_RANDOM(takes(BIGINT, BIGINT).gives(DOUBLE).named("$SEEDED_RANDOM").hidden());

  private final Declaration declaration;

  NumberFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
