/**
 * Functions of text in UTF-8, counted in code points; pattern matching. Uses {@code function} and
 * {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.text;

import org.jspecify.annotations.NullMarked;
