/**
 * Continuous aggregates: what the bound query of a view says about its buckets and keys, and the
 * queries that read and refresh the view. These are queries over ordinary tables, planned like any
 * other; see {@code docs/decisions/0271}.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.continuous;

import org.jspecify.annotations.NullMarked;
