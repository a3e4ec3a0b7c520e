/**
 * The planner: from SQL text to a physical plan without Calcite types. Entered through {@link
 * io.phenixdb.planner.StatementPlanner}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner;

import org.jspecify.annotations.NullMarked;
