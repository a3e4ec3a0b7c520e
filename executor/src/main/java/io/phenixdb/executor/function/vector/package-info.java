/**
 * Distances and arithmetic of vectors over storage's kernels. Uses {@code expression} and {@code
 * function}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.vector;

import org.jspecify.annotations.NullMarked;
