/**
 * The functions and operators that SQL text may call, with the types that they take and give.
 * {@link io.phenixdb.planner.function.PhenixOperators} is the table of all for Calcite's validator.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.function;

import org.jspecify.annotations.NullMarked;
