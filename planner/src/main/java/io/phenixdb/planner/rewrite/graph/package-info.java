/**
 * Graph algorithms and statements about entities as ordinary SQL, and what they share with the
 * binder of patterns: element tables, their keys, and resolved table functions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.rewrite.graph;

import org.jspecify.annotations.NullMarked;
