/**
 * Definitions of property graphs over tables, and their text.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.ddl.graph;

import org.jspecify.annotations.NullMarked;
