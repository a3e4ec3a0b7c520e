/**
 * Binds the clauses for time series: gap filling, time windows and forecasts.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.time;

import org.jspecify.annotations.NullMarked;
