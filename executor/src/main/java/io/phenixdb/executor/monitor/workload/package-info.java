/**
 * Cumulative statistics of normalized statements, for {@code pg_stat_statements} and the advisor.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.workload;

import org.jspecify.annotations.NullMarked;
