/**
 * Rules, join order, estimates, and the adapters for segments, vectors, text and graphs.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer;

import org.jspecify.annotations.NullMarked;
