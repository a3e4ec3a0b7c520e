/** Transaction processing: TPC-C and the loads of sysbench, through JDBC. */
@NullMarked
package io.phenixdb.benchmarks.oltp;

import org.jspecify.annotations.NullMarked;
