/**
 * Nearest-neighbour and range search as operators. Uses {@code operator} and storage's vector
 * readers.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.vector;

import org.jspecify.annotations.NullMarked;
