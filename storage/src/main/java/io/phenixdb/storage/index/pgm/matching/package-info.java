/**
 * Patterns with circles, such as triangles, found or counted by intersecting the sorted neighbours
 * of what is bound already: a worst-case optimal join (Ngo, Porat, R&eacute;, Rudra, 2012). Uses
 * {@code dense}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.pgm.matching;

import org.jspecify.annotations.NullMarked;
