/**
 * JSON paths over JSON text. Uses {@code function} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.json;

import org.jspecify.annotations.NullMarked;
