package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.BOOLEAN;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.NUMERIC;

/** Functions and operators of NUMERIC. Results have PostgreSQL's scales. */
public enum NumericFunction implements ExtendedFunction {
  NUMERIC_ADD(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("+")),
  NUMERIC_SUBTRACT(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("-")),
  NUMERIC_MULTIPLY(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("*")),
  /** At least 16 significant digits, and at least the scale of each operand. */
  NUMERIC_DIVIDE(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("/")),
  NUMERIC_MODULO(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("%", "MOD")),
  NUMERIC_NEGATE(takes(NUMERIC).gives(NUMERIC).named("-")),
  NUMERIC_ABS(takes(NUMERIC).gives(NUMERIC).named("ABS", "@")),
  NUMERIC_SIGN(takes(NUMERIC).gives(NUMERIC).named("SIGN")),
  NUMERIC_ROUND(takes(NUMERIC, INTEGER).requiring(1).gives(NUMERIC).named("ROUND")),
  NUMERIC_TRUNCATE(takes(NUMERIC, INTEGER).requiring(1).gives(NUMERIC).named("TRUNC", "TRUNCATE")),
  NUMERIC_FLOOR(takes(NUMERIC).gives(NUMERIC).named("FLOOR")),
  NUMERIC_CEIL(takes(NUMERIC).gives(NUMERIC).named("CEIL", "CEILING")),
  NUMERIC_SQRT(takes(NUMERIC).gives(NUMERIC).named("SQRT")),
  NUMERIC_EXP(takes(NUMERIC).gives(NUMERIC).named("EXP")),
  NUMERIC_LN(takes(NUMERIC).gives(NUMERIC).named("LN")),
  NUMERIC_LOG10(takes(NUMERIC).gives(NUMERIC).named("LOG", "LOG10")),
  /** Arguments: base, number. */
  NUMERIC_LOG(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("LOG")),
  NUMERIC_POWER(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("POWER", "POW", "^")),
  NUMERIC_QUOTIENT(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("DIV")),
  NUMERIC_GCD(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("GCD")),
  NUMERIC_LCM(takes(NUMERIC, NUMERIC).gives(NUMERIC).named("LCM")),
  NUMERIC_FACTORIAL(takes(BIGINT).gives(NUMERIC).named("FACTORIAL")),
  /** NULL for NaN and the infinities. */
  NUMERIC_SCALE(takes(NUMERIC).gives(INTEGER).nullable().named("SCALE")),
  NUMERIC_MIN_SCALE(takes(NUMERIC).gives(INTEGER).nullable().named("MIN_SCALE")),
  TRIM_SCALE(takes(NUMERIC).gives(NUMERIC)),
  /** Arguments: value, lower bound, upper bound, number of buckets. */
  NUMERIC_WIDTH_BUCKET(
      takes(NUMERIC, NUMERIC, NUMERIC, INTEGER).gives(INTEGER).named("WIDTH_BUCKET")),
  /** Arguments: count, sum, sum of squares, whether of a sample, whether its square root. */
  NUMERIC_VARIANCE(
      takes(BIGINT, NUMERIC, NUMERIC, BOOLEAN, BOOLEAN)
          .gives(NUMERIC)
          .nullable()
          .named("$VARIANCE"));

  private final Declaration declaration;

  NumericFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
