/**
 * The tables and queries of TPC-DS. The data comes from Trino's port of the generator, and the
 * query templates are resources of {@code net.hydromatic:tpcds}; this package holds no query text.
 */
@NullMarked
package io.phenixdb.benchmarks.tpcds;

import org.jspecify.annotations.NullMarked;
