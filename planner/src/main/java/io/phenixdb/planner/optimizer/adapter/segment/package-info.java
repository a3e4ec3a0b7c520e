/**
 * The adapter of tables: access paths to segments, keys and indexes.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.adapter.segment;

import org.jspecify.annotations.NullMarked;
