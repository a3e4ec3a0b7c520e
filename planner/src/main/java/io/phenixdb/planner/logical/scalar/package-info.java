/**
 * Translates Calcite's scalar expressions to the executor's, for constant folding and for lowering.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.scalar;

import org.jspecify.annotations.NullMarked;
