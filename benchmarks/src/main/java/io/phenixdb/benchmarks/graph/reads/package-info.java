/**
 * The reads of LDBC SNB Interactive and FinBench on generated data, beside PostgreSQL and Kuzu.
 * Each workload is a text file with its schema and three spellings of each query.
 */
@NullMarked
package io.phenixdb.benchmarks.graph.reads;

import org.jspecify.annotations.NullMarked;
