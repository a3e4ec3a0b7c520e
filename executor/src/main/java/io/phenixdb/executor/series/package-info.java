/**
 * What is unusual in a series of measurements, and what comes next. Times and values enter as
 * arrays, scores and forecasts leave. Uses {@code value} alone.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.series;

import org.jspecify.annotations.NullMarked;
