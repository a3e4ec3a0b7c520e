/**
 * Anomalies and forecasts of time series, and the SQL functions over series and summaries.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.series;

import org.jspecify.annotations.NullMarked;
