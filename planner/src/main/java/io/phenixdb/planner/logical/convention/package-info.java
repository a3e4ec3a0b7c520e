/**
 * Operators that lower themselves, and functions that build and rewrite logical plans. Uses
 * Calcite, {@code physical} and {@code expression}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.logical.convention;

import org.jspecify.annotations.NullMarked;
