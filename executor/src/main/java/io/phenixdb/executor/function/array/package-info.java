/**
 * Functions of arrays. Uses {@code function} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.array;

import org.jspecify.annotations.NullMarked;
