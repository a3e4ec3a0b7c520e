/**
 * The output: physical plans, expressions and commands, without Calcite types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.plan;

import org.jspecify.annotations.NullMarked;
