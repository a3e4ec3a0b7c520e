/**
 * Definitions of property graphs over tables, and their text.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.statement.ddl.graph;

import org.jspecify.annotations.NullMarked;
