/**
 * A graph as it is at one snapshot, with its vertices numbered without gaps and its edges in two
 * arrays: what reads most of a graph is many times faster there than over the adjacency.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.pgm.dense;

import org.jspecify.annotations.NullMarked;
