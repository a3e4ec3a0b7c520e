/**
 * What vector and text searches have in common: ranks, and rows in their order.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.adapter.search;

import org.jspecify.annotations.NullMarked;
