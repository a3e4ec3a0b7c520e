/**
 * The queries of continuous aggregates: what a view's query may be, and the SQL that reads and
 * refreshes one; and the conditions of partitions. All of it is text over ordinary tables, planned
 * like any other; see {@code docs/decisions/0271}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.time;

import org.jspecify.annotations.NullMarked;
