/**
 * {@code ./phenix bench time}: readings of many devices in files, beside DuckDB and PostgreSQL:
 * their size, ranges of time, continuous aggregates, and many writers of small batches.
 */
@NullMarked
package io.phenixdb.benchmarks.time;

import org.jspecify.annotations.NullMarked;
