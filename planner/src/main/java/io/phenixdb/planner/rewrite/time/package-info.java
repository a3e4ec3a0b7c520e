/**
 * The conditions of partitions, as syntax over their tables.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.time;

import org.jspecify.annotations.NullMarked;
