/**
 * The joins that read through an index, and the index orders that they keep.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.join;

import org.jspecify.annotations.NullMarked;
