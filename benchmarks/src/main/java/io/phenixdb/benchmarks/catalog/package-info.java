/** Measures how the cost of DDL and reflection grows with the catalog. */
@NullMarked
package io.phenixdb.benchmarks.catalog;

import org.jspecify.annotations.NullMarked;
