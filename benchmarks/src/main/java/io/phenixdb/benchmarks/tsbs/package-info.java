/**
 * The DevOps and IoT workloads of the Time Series Benchmark Suite (TSBS), on generated data and
 * beside QuestDB, DuckDB and PostgreSQL. The queries are written from the suite's descriptions.
 */
@NullMarked
package io.phenixdb.benchmarks.tsbs;

import org.jspecify.annotations.NullMarked;
