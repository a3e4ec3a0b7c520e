/**
 * Functions of dates, times and intervals. Uses {@code function} and {@code value}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.datetime;

import org.jspecify.annotations.NullMarked;
