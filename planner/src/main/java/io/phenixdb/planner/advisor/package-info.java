/**
 * Candidates for indexes and continuous aggregates, and the costs, shapes and footprints of
 * physical plans, for the advisor and for plan learning.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.advisor;

import org.jspecify.annotations.NullMarked;
