/**
 * Facts about types, expressions and operators that decide whether a rewrite is valid. Each fact is
 * derived here once, and rules ask for it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.fact;

import org.jspecify.annotations.NullMarked;
