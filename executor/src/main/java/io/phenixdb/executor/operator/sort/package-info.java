/**
 * Sorting and top-k. Uses {@code operator} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.sort;

import org.jspecify.annotations.NullMarked;
