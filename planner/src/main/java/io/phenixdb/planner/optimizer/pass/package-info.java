/**
 * Runs rules and passes over logical plans, and checks their results in verification mode.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.optimizer.pass;

import org.jspecify.annotations.NullMarked;
