/**
 * Refreshes continuous aggregates, by statement and in the background. Their readers need nothing
 * from here: the planner gives them ordinary plans.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.command.time;

import org.jspecify.annotations.NullMarked;
