package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;

/** Functions from one or two DOUBLEs to a DOUBLE. */
public enum MathFunction implements ScalarFunction {
  POWER(takes(DOUBLE, DOUBLE).gives(DOUBLE).named("POWER", "POW").written("POWER")),
  SQRT(takes(DOUBLE).gives(DOUBLE)),
  CBRT(takes(DOUBLE).gives(DOUBLE)),
  EXP(takes(DOUBLE).gives(DOUBLE)),
  LN(takes(DOUBLE).gives(DOUBLE)),
  LOG10(takes(DOUBLE).gives(DOUBLE).named("LOG10", "LOG").written("LOG10")),
  /** Arguments: base, number. */
  LOG(takes(DOUBLE, DOUBLE).gives(DOUBLE)),
  SIN(takes(DOUBLE).gives(DOUBLE)),
  COS(takes(DOUBLE).gives(DOUBLE)),
  TAN(takes(DOUBLE).gives(DOUBLE)),
  COT(takes(DOUBLE).gives(DOUBLE)),
  ASIN(takes(DOUBLE).gives(DOUBLE)),
  ACOS(takes(DOUBLE).gives(DOUBLE)),
  ATAN(takes(DOUBLE).gives(DOUBLE)),
  ATAN2(takes(DOUBLE, DOUBLE).gives(DOUBLE)),
  SINH(takes(DOUBLE).gives(DOUBLE)),
  COSH(takes(DOUBLE).gives(DOUBLE)),
  TANH(takes(DOUBLE).gives(DOUBLE)),
  ASINH(takes(DOUBLE).gives(DOUBLE)),
  ACOSH(takes(DOUBLE).gives(DOUBLE)),
  ATANH(takes(DOUBLE).gives(DOUBLE)),
  SIND(takes(DOUBLE).gives(DOUBLE)),
  COSD(takes(DOUBLE).gives(DOUBLE)),
  TAND(takes(DOUBLE).gives(DOUBLE)),
  COTD(takes(DOUBLE).gives(DOUBLE)),
  ASIND(takes(DOUBLE).gives(DOUBLE)),
  ACOSD(takes(DOUBLE).gives(DOUBLE)),
  ATAND(takes(DOUBLE).gives(DOUBLE)),
  ATAN2D(takes(DOUBLE, DOUBLE).gives(DOUBLE)),
  DEGREES(takes(DOUBLE).gives(DOUBLE)),
  RADIANS(takes(DOUBLE).gives(DOUBLE));

  private final Declaration declaration;

  MathFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
