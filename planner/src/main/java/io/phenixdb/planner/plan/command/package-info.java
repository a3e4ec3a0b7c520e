/**
 * Planned statements: queries, modifications and the commands that are no queries. Uses {@code
 * physical}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.plan.command;

import org.jspecify.annotations.NullMarked;
