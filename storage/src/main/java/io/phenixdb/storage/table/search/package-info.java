/**
 * Derived indexes as the engine knows them: adapters that feed committed rows to the vector
 * indexes, the full-text indexes and the graphs' adjacency, and readers that show them as one
 * transaction sees them. An index proposes, visibility decides. Uses {@code engine}, {@code rpi},
 * {@code pgm}, {@code learning}, {@code text} and {@code vector}; the composition root alone uses
 * it.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.table.search;

import org.jspecify.annotations.NullMarked;
