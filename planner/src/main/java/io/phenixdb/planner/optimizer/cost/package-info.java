/**
 * The estimated cost of physical plans.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.cost;

import org.jspecify.annotations.NullMarked;
