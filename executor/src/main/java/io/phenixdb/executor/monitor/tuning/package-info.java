/**
 * The advisor, which judges indexes by hypothetical plans of the workload, and the tuner, which
 * tries them on real executions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.monitor.tuning;

import org.jspecify.annotations.NullMarked;
