/**
 * Index candidates, costs and footprints of physical plans, for the advisor.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.advice;

import org.jspecify.annotations.NullMarked;
