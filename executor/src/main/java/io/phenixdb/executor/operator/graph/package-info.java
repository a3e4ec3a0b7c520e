/**
 * Expansion, paths and graph algorithms as operators. Uses {@code operator} and storage's graph
 * readers.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.graph;

import org.jspecify.annotations.NullMarked;
