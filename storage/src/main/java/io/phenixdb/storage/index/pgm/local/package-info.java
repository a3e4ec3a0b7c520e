/**
 * Graph algorithms that start from seeds and read only the edges of the vertices that they reach.
 * They take an {@link io.phenixdb.storage.index.pgm.EdgeSource} and return vertex ids with scores.
 * Their memory grows with the neighbourhood, not with the graph.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.pgm.local;

import org.jspecify.annotations.NullMarked;
