/**
 * What the planner and the executor know about the sources of foreign tables: their dialects, their
 * tables and the queries that are sent to them. It has no Calcite types.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.catalog.foreign;

import org.jspecify.annotations.NullMarked;
