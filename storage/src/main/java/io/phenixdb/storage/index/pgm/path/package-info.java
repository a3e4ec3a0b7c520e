/**
 * Paths between vertices: the shortest, the cheapest, or all within bounds, also along a pattern of
 * edges. A topology and a {@link io.phenixdb.storage.index.pgm.path.PathSearch} enter, {@link
 * io.phenixdb.storage.index.pgm.path.PathFinder} picks the algorithm, an iterator of paths leaves.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.pgm.path;

import org.jspecify.annotations.NullMarked;
