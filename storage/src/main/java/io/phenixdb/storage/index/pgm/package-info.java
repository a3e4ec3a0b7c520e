/**
 * PGM, the probabilistic graph memory: the adjacency index behind property graphs, what it learns
 * from use, and how searches walk it ({@link io.phenixdb.storage.index.pgm.GraphTopology}). What
 * searches is in the packages below: {@code path} over any topology; {@code dense}, {@code
 * matching} and {@code analytics} over a graph in arrays. Uses {@code error} and primitive arrays;
 * it knows neither SQL nor tables; {@code vector} for row filters and cancellation.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.pgm;

import org.jspecify.annotations.NullMarked;
