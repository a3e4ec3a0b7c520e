package io.phenixdb.planner.builtin;

import static io.phenixdb.planner.builtin.Declaration.standard;
import static io.phenixdb.planner.builtin.Parameters.takes;
import static io.phenixdb.storage.type.DataType.DOUBLE;

/** Functions from one or two DOUBLEs to a DOUBLE. */
public enum MathFunction implements ScalarFunction {
  POWER(standard()),
  SQRT(standard()),
  CBRT(standard()),
  EXP(standard()),
  LN(standard()),
  LOG10(standard()),
  /** Arguments: base, number. */
  LOG(standard()),
  SIN(standard()),
  COS(standard()),
  TAN(standard()),
  COT(standard()),
  ASIN(standard()),
  ACOS(standard()),
  ATAN(standard()),
  ATAN2(standard()),
  SINH(standard()),
  COSH(standard()),
  TANH(standard()),
  ASINH(standard()),
  ACOSH(standard()),
  ATANH(standard()),
  SIND(standard()),
  COSD(standard()),
  TAND(standard()),
  COTD(takes(DOUBLE).gives(DOUBLE)),
  ASIND(standard()),
  ACOSD(standard()),
  ATAND(standard()),
  ATAN2D(takes(DOUBLE, DOUBLE).gives(DOUBLE)),
  DEGREES(standard()),
  RADIANS(standard());

  private final Declaration declaration;

  MathFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
