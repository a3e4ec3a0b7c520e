/** Expands the syntax for time series: gap filling, time windows and forecasts. */
@NullMarked
package io.phenixdb.planner.bind.time;

import org.jspecify.annotations.NullMarked;
