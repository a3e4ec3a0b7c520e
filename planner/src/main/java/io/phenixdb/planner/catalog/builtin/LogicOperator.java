package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.bound;
import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.planner.catalog.builtin.ResultType.typeOf;
import static io.phenixdb.storage.column.type.DataType.BIGINT;

/**
 * Truth values, comparisons, and choices by them.
 *
 * <p>The third-value logic of AND and OR is SQL's; they evaluate the right side only for rows that
 * need it. Operands of a comparison have one common type; decimals have equal precision and scale.
 */
public enum LogicOperator implements ScalarFunction {
  AND(operator().seesNulls()),
  OR(operator().seesNulls()),
  NOT(operator()),
  IS_NULL(operator().seesNulls()),
  IS_NOT_NULL(operator().seesNulls()),
  IS_TRUE(operator().seesNulls()),
  IS_NOT_TRUE(operator().seesNulls()),
  IS_FALSE(operator().seesNulls()),
  IS_NOT_FALSE(operator().seesNulls()),
  EQUAL(operator()),
  NOT_EQUAL(operator()),
  LESS(operator()),
  LESS_OR_EQUAL(operator()),
  GREATER(operator()),
  GREATER_OR_EQUAL(operator()),
  /** NULL equals NULL. */
  IS_DISTINCT_FROM(operator().seesNulls()),
  /** NULL equals NULL. */
  IS_NOT_DISTINCT_FROM(operator().seesNulls()),
  COALESCE(bound().seesNulls()),
  /** NULL when the arguments are equal, else the first. */
  NULLIF(bound().seesNulls()),
  /**
   * Arguments: what a subquery gave, of how many rows it is one, anything; 21000 where there were
   * several.
   */
  ONLY_ROW(
      takes(ANY, BIGINT, ANY).gives(typeOf(0)).nullable().seesNulls().named("$ONLY_ROW").hidden());

  private final Declaration declaration;

  LogicOperator(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
