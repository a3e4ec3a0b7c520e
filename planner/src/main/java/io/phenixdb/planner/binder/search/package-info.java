/**
 * Expands the syntax for search: hybrid ranking, the context of hits and similar rows.
 *
 * <p>Internal: not part of the public API.
 */
@NullMarked
package io.phenixdb.planner.binder.search;

import org.jspecify.annotations.NullMarked;
