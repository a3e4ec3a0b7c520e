/**
 * The operators of bound expressions: calls of built-in functions, conversions, constants,
 * aggregates and window functions. The binder makes them, rules recognize them, and lowering turns
 * them into physical expressions. Only comparisons, logic, CASE, COALESCE, LIKE and lossless casts
 * use Calcite's own operators, so Calcite simplifies nothing else.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.operator;

import org.jspecify.annotations.NullMarked;
