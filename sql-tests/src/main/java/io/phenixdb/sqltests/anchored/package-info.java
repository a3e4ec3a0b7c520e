/**
 * Draws graph queries that start at a few vertices, with their answers and the number of elements
 * that a traversal must meet.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.sqltests.anchored;

import org.jspecify.annotations.NullMarked;
