/**
 * {@code ./phenix bench forecast}: how good ANOMALY_SCORE and FORECAST are on series with labelled
 * anomalies, beside naive methods. Uses JDBC alone.
 */
@NullMarked
package io.phenixdb.benchmarks.forecast;

import org.jspecify.annotations.NullMarked;
