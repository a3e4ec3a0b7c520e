/**
 * Lowering: relational and row expressions become physical plans and expressions without Calcite
 * types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.lowering;

import org.jspecify.annotations.NullMarked;
