/**
 * The adapter of vector indexes: nearest-neighbour and range searches recognised in logical plans.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.adapter.rpi;

import org.jspecify.annotations.NullMarked;
