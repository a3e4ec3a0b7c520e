/**
 * Transaction processing: TPC-C and the loads of sysbench, through JDBC.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.benchmarks.oltp;

import org.jspecify.annotations.NullMarked;
