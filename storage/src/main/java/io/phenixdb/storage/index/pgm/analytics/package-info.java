/**
 * Algorithms over a whole graph: distances, components, communities and centralities. A {@code
 * DenseGraph} enters, a value for each of its vertices leaves. Each is deterministic, asks its
 * guard at intervals whether to continue, and runs on the caller's thread and those that the guard
 * lends.
 *
 * <p>Definitions and the order of ties follow LDBC Graphalytics where it has the algorithm.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.storage.index.pgm.analytics;

import org.jspecify.annotations.NullMarked;
