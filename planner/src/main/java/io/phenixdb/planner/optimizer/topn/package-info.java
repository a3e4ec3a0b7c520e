/**
 * Plans that compute only the first rows of a sorted query.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.topn;

import org.jspecify.annotations.NullMarked;
