/**
 * What is counted and timed: statements by kind, errors by SQLSTATE, commits, the log and the
 * tiers, all in one Micrometer registry. Uses storage's facade.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.metrics;

import org.jspecify.annotations.NullMarked;
