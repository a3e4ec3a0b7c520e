/**
 * Conversions between types. Uses {@code expression} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.cast;

import org.jspecify.annotations.NullMarked;
