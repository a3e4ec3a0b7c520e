/**
 * {@code TABLE(CHANGES('t', SINCE => ...))}: resolved before binding to a table function that knows
 * its table, and given an operator of its own afterwards.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.changes;

import org.jspecify.annotations.NullMarked;
