/**
 * Errors that name the place in the statement.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.syntax.error;

import org.jspecify.annotations.NullMarked;
