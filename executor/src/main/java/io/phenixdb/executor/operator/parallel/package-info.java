/**
 * The worker threads of parallel statements. Uses nothing else of the executor.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.executor.operator.parallel;

import org.jspecify.annotations.NullMarked;
