package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.bound;
import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY_INTERVAL;
import static io.phenixdb.planner.catalog.builtin.Parameters.NUMBER;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;

/**
 * Arithmetic of numbers and intervals. Decimal operands keep their own scales; the result's is in
 * the type of the call.
 */
public enum ArithmeticOperator implements ScalarFunction {
  ADD(operator()),
  SUBTRACT(operator()),
  MULTIPLY(operator()),
  /** 22012 for a zero divisor; integers truncate. */
  DIVIDE(operator()),
  MODULO(bound().written("MOD")),
  NEGATE(
      takes(NUMBER).gives(typeOf(0)).or(takes(ANY_INTERVAL).gives(typeOf(0))).named("-").hidden()),
  ABS(takes(NUMBER).gives(typeOf(0)).or(takes(ANY_INTERVAL).gives(typeOf(0))));

  private final Declaration declaration;

  ArithmeticOperator(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
