/** Fetching a large result as Arrow, compared with pgjdbc on PostgreSQL. */
@NullMarked
package io.phenixdb.benchmarks.arrow;

import org.jspecify.annotations.NullMarked;
