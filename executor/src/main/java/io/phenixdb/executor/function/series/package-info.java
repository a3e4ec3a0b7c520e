/**
 * The SQL functions over series and over stored summaries of them. Uses {@code series} and {@code
 * summary}, which do the computing.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.function.series;

import org.jspecify.annotations.NullMarked;
