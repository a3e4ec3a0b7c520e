/**
 * Rewriting of logical plans: subqueries, decorrelation, push-down, access paths.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.rule;

import org.jspecify.annotations.NullMarked;
