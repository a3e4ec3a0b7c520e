/**
 * Expansions before binding: graph patterns, change feeds, routines, partitions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite;

import org.jspecify.annotations.NullMarked;
