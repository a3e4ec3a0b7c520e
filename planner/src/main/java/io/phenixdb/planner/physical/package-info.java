/**
 * Physical plans: what the planner hands to the executor, sealed records without Calcite types.
 * Uses {@code expression} and storage's types and catalog definitions.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.physical;

import org.jspecify.annotations.NullMarked;
