/**
 * Binds queries: FROM, grouping, the select list, ordering, set operations and WITH.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.query;

import org.jspecify.annotations.NullMarked;
