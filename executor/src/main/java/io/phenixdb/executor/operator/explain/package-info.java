/**
 * EXPLAIN: what a run measured of each operator and the text of a physical plan. Uses the planner's
 * physical plans and storage's statistics.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.explain;

import org.jspecify.annotations.NullMarked;
