/**
 * Physical plans and their expressions: sealed records without Calcite types. Subqueries make the
 * two mutually recursive.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.plan.physical;

import org.jspecify.annotations.NullMarked;
