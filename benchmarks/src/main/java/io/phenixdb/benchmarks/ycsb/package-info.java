/**
 * The core workloads of the Yahoo! Cloud Serving Benchmark (YCSB) against servers, through JDBC.
 * Written after Cooper, Silberstein, Tam, Ramakrishnan and Sears, "Benchmarking Cloud Serving
 * Systems with YCSB", SoCC 2010, which has A to E; F was added to its core set later. Unlike there,
 * every answer is checked.
 */
@NullMarked
package io.phenixdb.benchmarks.ycsb;

import org.jspecify.annotations.NullMarked;
